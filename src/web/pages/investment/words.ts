import { defineWords } from '../../i18n.ts';

export const words = defineWords('investment', {
  vi: {
    pages: 'Các trang về đầu tư',
    disbursement: 'Giải ngân',
    plans: 'Kế hoạch vốn',
    keyProjects: 'Công trình trọng điểm',
    projects: 'Danh mục dự án',
    steering: 'Ban chỉ đạo',
    analysis: 'Qua các năm',
    financialPlan: 'Tài chính 5 năm',
  },
  en: {
    pages: 'Investment pages',
    disbursement: 'Disbursement',
    plans: 'Capital plans',
    keyProjects: 'Key projects',
    projects: 'All projects',
    steering: 'Steering group',
    analysis: 'Over the years',
    financialPlan: 'Five-year finances',
  },
});
