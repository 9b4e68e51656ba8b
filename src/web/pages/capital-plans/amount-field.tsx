import { TextInput, type TextInputProps } from '@mantine/core';
import { useEffect, useRef } from 'react';
import { useFieldError } from '../../components/form.tsx';
import { readAmount } from './typed-amount.ts';
import { usePlanWords } from './use-plan-words.ts';

type Props = Omit<TextInputProps, 'value' | 'onChange'> & {
  name: string;
  value: string;
  onChange: (typed: string) => void;
  isSigned?: boolean;
};

/** An amount in billion đồng. With a label it names the unit; in a table the caption does. */
export function AmountField({ onChange, isSigned, ...input }: Props) {
  const { t } = usePlanWords();
  const field = useRef<HTMLInputElement>(null);
  const fromServer = useFieldError(input.name);
  const read = readAmount(input.value, isSigned);
  const fault = read.fault
    ? t(read.fault, read.fault === 'ambiguous' ? { whole: read.whole, fraction: read.fraction } : {})
    : '';
  useEffect(() => field.current?.setCustomValidity(fault), [fault]);
  return (
    <TextInput
      {...input}
      ref={field}
      label={input.label && `${input.label} (${t('billions')})`}
      classNames={{ input: 'capital-amount' }}
      inputMode={isSigned ? 'text' : 'decimal'}
      autoComplete="off"
      maxLength={40}
      error={fault || fromServer}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  );
}
