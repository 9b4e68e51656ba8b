// A list of rows in a form, with buttons to add and remove one.
import './projects.css';
import { Button } from '@mantine/core';
import type { FormItem } from '../../use-form.ts';

let rowsMade = 0;
/** Differs from the keys in a draft that was stored before the page was loaded. */
export const newRowKey = (): string => `new-${Date.now()}-${++rowsMade}`;

type Props<Row extends { key: string }> = {
  legend: string;
  rows: FormItem<Row>[];
  max: number;
  addLabel: string;
  onAdd: () => void;
  removeLabel: (row: FormItem<Row>) => string;
  children: (row: FormItem<Row>) => React.ReactNode;
};

export function FormRows<Row extends { key: string }>(props: Props<Row>) {
  const { rows, children } = props;
  return (
    <fieldset className="plain-set stack tight">
      <legend>{props.legend}</legend>
      {rows.map((row) => (
        <div key={row.item.key} className="project-form-row">
          <div>{children(row)}</div>
          <button type="button" className="linkish" aria-label={props.removeLabel(row)} onClick={row.remove}>
            ✕
          </button>
        </div>
      ))}
      {rows.length < props.max && (
        <div>
          <Button variant="default" size="compact-sm" onClick={props.onAdd}>
            {props.addLabel}
          </Button>
        </div>
      )}
    </fieldset>
  );
}
