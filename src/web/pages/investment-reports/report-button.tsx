// Opens the monthly or yearly report: its sentences to read, then Word, Excel or the register.
import './report.css';
import { Button } from '@mantine/core';
import { useState } from 'react';
import { Dialog } from '../../components/dialog.tsx';
import { useWords } from '../../i18n.ts';
import { ReportForm } from './report-form.tsx';
import { words } from './words.ts';

export function ReportButton({ year, month }: { year: number; month: number }) {
  const t = useWords(words);
  const [isOpened, setIsOpened] = useState(false);
  return (
    <>
      <Button onClick={() => setIsOpened(true)}>{t('compose')}</Button>
      <Dialog opened={isOpened} onClose={() => setIsOpened(false)} title={t('compose')} size={820}>
        <ReportForm year={year} month={month} />
      </Dialog>
    </>
  );
}
