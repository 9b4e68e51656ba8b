import { expect, it } from 'vitest';
import { readFacts } from '../../prose/read/index.ts';
import { toReview } from './from-facts.ts';

const TEXT = `Huyện Tân Phú về đích năm 2030
Trong năm, các xã đã mở rộng vùng trồng rau an toàn, ký thêm hợp đồng với bếp ăn của trường học và đưa sản lượng lên mức cao nhất từ trước đến nay, dù giá phân bón còn tăng và thời tiết không thuận lợi trong những tuần cuối vụ. Nhờ môi trường kinh doanh được cải thiện, cả huyện có 214 doanh nghiệp được thành lập mới trong năm nay với vốn đăng ký 1.604 tỷ đồng. Các nhà đầu tư nước ngoài cũng tìm đến nhiều hơn và đã rót vào các cụm công nghiệp 52 triệu USD.`;

const listMeasures = (text: string) =>
  toReview(readFacts(text), text).facts.filter((fact) => fact.kind === 'measure');

it.each([60, 66, 72, 80])(
  'names the figures of a text that is wrapped at %i characters as without breaks',
  (width) => {
    const wrapped = TEXT.replace(new RegExp(`(?=.{${width + 1}})(.{1,${width}}) `, 'gu'), '$1\n');
    const measures = listMeasures(wrapped);
    expect(measures.map(({ indicator }) => indicator)).toEqual(
      listMeasures(TEXT).map(({ indicator }) => indicator),
    );
    expect(measures.map(({ text }) => text)).toEqual(
      measures.map(({ start, end }) => wrapped.slice(start, end)),
    );
  },
);
