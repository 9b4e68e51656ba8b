import { PageTabs } from '../../components/page-tabs.tsx';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

export function InvestmentTabs() {
  const t = useWords(words);
  return (
    <PageTabs
      label={t('pages')}
      tabs={[
        { to: '/investment', text: t('disbursement') },
        { to: '/investment/plans', text: t('plans') },
        { to: '/investment/key-projects', text: t('keyProjects') },
        { to: '/projects', text: t('projects') },
        { to: '/investment/steering', text: t('steering') },
        { to: '/investment/analysis', text: t('analysis') },
        { to: '/investment/financial-plan', text: t('financialPlan') },
      ]}
    />
  );
}
