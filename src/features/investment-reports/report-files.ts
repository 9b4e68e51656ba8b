// A report as Word file and as workbook.
import { type Block, type OfficialDocument, writeWorkbook } from '../../formats/write/index.ts';
import type { Context } from '../../store/context.ts';
import { officialFor } from '../announcements/index.ts';
import { buildDisbursementSheet } from '../capital-sheets/index.ts';
import { paperWriter } from '../templates/index.ts';
import type { ReportDraft } from './contract.ts';
import type { ReportData } from './report-data.ts';
import { day, ILLUSTRATIVE_BLOCK, ILLUSTRATIVE_NOTE } from './text/phrases.ts';
import { composeReport, type Report } from './text/report.ts';
import { type Table, toSheet, toWordTable } from './text/table-formats.ts';
import { sourceTable, unitTable } from './text/tables.ts';

/** Made after the transaction, because writing a file is slow. */
type PendingFile = { fileName: string; render: () => Promise<Uint8Array> };

const baseNameOf = ({ summary: { year, month }, outlook }: ReportData): string =>
  outlook ? `bao-cao-dau-tu-cong-${year}` : `bao-cao-giai-ngan-${year}-${String(month).padStart(2, '0')}`;

export const titleOf = ({ subject }: Report): string => `Báo cáo ${subject}`;

export const listParts = (blocks: readonly Block[]) =>
  blocks.flatMap((block): { kind: 'heading' | 'subheading' | 'text' | 'table'; text: string }[] => {
    switch (block.kind) {
      case 'heading':
        return [{ kind: block.level === 1 ? 'heading' : 'subheading', text: block.text }];
      case 'paragraph':
        return [{ kind: 'text', text: block.runs.map(({ text }) => text).join('') }];
      case 'list':
        return block.items.map((item) => ({ kind: 'text', text: `- ${item}` }));
      case 'table':
        return [{ kind: 'table', text: block.caption ?? '' }];
      default:
        return [];
    }
  });

export const prepareWordFile = async (
  ctx: Context,
  data: ReportData,
  draft: ReportDraft,
): Promise<PendingFile> => {
  const { subject, blocks, annexes } = composeReport(data, draft);
  const official = await officialFor(ctx, subject);
  const write = await paperWriter(ctx, official.profile);
  const document = (): OfficialDocument => ({
    issuer: official.issuer,
    number: draft.symbol ?? '',
    place: official.place,
    date: official.date,
    typeName: 'BÁO CÁO',
    summary: subject,
    blocks,
    annexes: annexes.map((table, at) => ({
      title: `Phụ lục ${at + 1}. ${table.title}`,
      landscape: true,
      blocks: [toWordTable(table, 'millions'), ...(data.illustrative ? [ILLUSTRATIVE_BLOCK] : [])],
    })),
    signature: {
      ...(official.authority && { authority: official.authority }),
      title: draft.signerTitle?.toLocaleUpperCase('vi') ?? '',
      name: draft.signerName ?? '',
    },
    recipients: official.recipients,
    language: 'vi',
  });
  return { fileName: `${baseNameOf(data)}.docx`, render: () => write(document()) };
};

export const prepareWorkbook = async (ctx: Context, data: ReportData): Promise<PendingFile> => {
  const { summary } = data;
  const { annexes } = composeReport(data);
  const notes = [
    `Số liệu đến ngày ${day(summary.cutOffOn)}`,
    ...(data.illustrative ? [ILLUSTRATIVE_NOTE] : []),
  ];
  // The form with every line of capital takes the place of the first annex.
  const form = await buildDisbursementSheet(ctx, { year: summary.year, month: summary.month });
  const sheetsOf = (tables: Table[]) => tables.map((table) => toSheet(table, notes));
  return {
    fileName: `${baseNameOf(data)}.xlsx`,
    render: () =>
      writeWorkbook([
        ...sheetsOf([sourceTable(summary), unitTable(summary)]),
        form,
        ...sheetsOf(annexes.slice(1)),
      ]),
  };
};
