// The way to the import, and the forms of a year as .xlsx.
import { Button, Menu } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { contract as plans } from '../../../features/capital-plans/contract.ts';
import { contract, SHEET_FORMS, type SheetForm } from '../../../features/capital-sheets/contract.ts';
import { addressOf } from '../../client.ts';
import { LinkButton } from '../../components/link-button.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './words.ts';

type Props = { year: number; month?: number | undefined; isOnImportPage?: boolean };

export function SheetsMenu({ year, month, isOnImportPage = false }: Props) {
  const t = useWords(words);
  const mayImport = useMay()('investment.report') && !isOnImportPage;
  const stored = useRead(plans.listCapitalPlans, {}).data?.plans ?? [];
  const exists = (form: SheetForm) =>
    form === 'template' ||
    stored.some(
      ({ kind, firstYear, lastYear }) =>
        (kind === 'medium_term') === (form === 'medium_term') && firstYear <= year && year <= lastYear,
    );
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button variant="default">{t(mayImport ? 'exchange' : 'export')}</Button>
      </Menu.Target>
      <Menu.Dropdown>
        {mayImport && (
          <Menu.Item component={Link} to="/investment/import">
            {t('title')}
          </Menu.Item>
        )}
        <Menu.Label>{t('exportYear', { year })}</Menu.Label>
        {SHEET_FORMS.filter(exists).map((form) => (
          <Menu.Item
            key={form}
            component="a"
            download
            href={addressOf(contract.exportCapitalSheet, { form, year, month })}
          >
            {t(`form_${form}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}

/** For pages that have no figures yet. */
export function ImportButton() {
  const t = useWords(words);
  if (!useMay()('investment.manage')) return null;
  return (
    <LinkButton to="/investment/import" variant="default">
      {t('title')}
    </LinkButton>
  );
}
