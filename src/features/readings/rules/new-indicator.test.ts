import { describe, expect, it } from 'vitest';
import type { Area, Direction, Frequency } from '../../../kernel/figures.ts';
import { guessIndicatorFields } from './new-indicator.ts';

type Usual = [name: string, unit: string, area: Area, direction: Direction, frequency: Frequency];

const USUAL: Usual[] = [
  ['Tốc độ tăng trưởng kinh tế (GRDP)', '%', 'economy', 'up', 'year'],
  ['Tăng trưởng khu vực dịch vụ', '%', 'economy', 'up', 'year'],
  ['Chế biến, chế tạo', '%', 'economy', 'up', 'year'],
  ['GRDP bình quân đầu người', 'triệu đồng', 'economy', 'up', 'year'],
  ['Thu nhập bình quân đầu người', 'triệu đồng/người/năm', 'economy', 'up', 'year'],
  ['Quy mô nền kinh tế', 'tỷ đồng', 'economy', 'up', 'year'],
  ['Tổng sản phẩm trên địa bàn theo giá so sánh', 'tỷ đồng', 'economy', 'up', 'quarter'],
  ['Tổng thu ngân sách nhà nước trên địa bàn', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Thu nội địa', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Chi ngân sách địa phương', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Kim ngạch xuất khẩu', 'triệu USD', 'economy', 'up', 'month'],
  ['Giá trị xuất, nhập khẩu', 'tỷ USD', 'economy', 'up', 'month'],
  ['Giá trị sản xuất công nghiệp', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Chỉ số sản xuất công nghiệp (IIP)', '%', 'economy', 'up', 'month'],
  ['Tổng mức bán lẻ hàng hóa và doanh thu dịch vụ', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Tổng lượt khách du lịch', 'triệu lượt', 'economy', 'up', 'month'],
  ['Doanh thu du lịch', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Khách quốc tế', 'nghìn lượt', 'economy', 'up', 'month'],
  ['Tổng vốn đầu tư toàn xã hội', 'tỷ đồng', 'economy', 'up', 'quarter'],
  ['Thu hút vốn FDI', 'triệu USD', 'economy', 'up', 'quarter'],
  ['Tỷ lệ giải ngân vốn đầu tư công', '%', 'economy', 'up', 'month'],
  ['Doanh nghiệp thành lập mới', 'doanh nghiệp', 'economy', 'up', 'month'],
  ['Hợp tác xã thành lập mới', 'hợp tác xã', 'economy', 'up', 'month'],
  ['Sản lượng lúa', 'tấn', 'economy', 'up', 'quarter'],
  ['Năng suất lúa', 'tạ/ha', 'economy', 'up', 'year'],
  ['Giá trị sản phẩm trên 1 ha đất trồng trọt', 'triệu đồng/ha', 'economy', 'up', 'year'],
  ['Tổng đàn heo', 'con', 'economy', 'up', 'quarter'],
  ['Tỷ lệ đô thị hóa', '%', 'economy', 'up', 'year'],
  ['Số xã đạt chuẩn nông thôn mới', 'xã', 'economy', 'up', 'year'],
  ['Sản phẩm OCOP được công nhận', 'sản phẩm', 'economy', 'up', 'year'],
  ['Tỷ lệ hộ sử dụng điện', '%', 'economy', 'up', 'year'],
  ['Dư nợ tín dụng', 'tỷ đồng', 'economy', 'up', 'month'],
  ['Tỷ lệ nợ xấu', '%', 'economy', 'down', 'year'],
  ['Chỉ số giá tiêu dùng', '%', 'economy', 'down', 'month'],
  ['Tỷ trọng công nghiệp – xây dựng trong GRDP', '%', 'economy', 'up', 'year'],
  ['Tỷ trọng nông, lâm nghiệp và thủy sản', '%', 'economy', 'down', 'year'],
  ['Tỷ trọng nông nghiệp công nghệ cao', '%', 'economy', 'up', 'year'],
  ['Cơ cấu kinh tế: thuế sản phẩm', '%', 'economy', 'none', 'year'],
  ['Sản phẩm OCOP được xếp hạng', 'sản phẩm', 'economy', 'up', 'year'],
  ['Hộ thoát cận nghèo', 'hộ', 'society', 'up', 'year'],
  ['Cơ cấu kinh tế: khu vực dịch vụ', '%', 'economy', 'up', 'year'],
  ['Tỷ trọng kinh tế số trong GRDP', '%', 'economy', 'up', 'year'],
  ['Tỷ lệ hộ nghèo', '%', 'society', 'down', 'year'],
  ['Tỷ lệ hộ cận nghèo', '%', 'society', 'down', 'year'],
  ['Tỷ lệ giảm nghèo đa chiều', '%', 'society', 'up', 'year'],
  ['Mức giảm tỷ lệ hộ nghèo', '%', 'society', 'up', 'year'],
  ['Tỷ lệ hộ nghèo giảm', '%', 'society', 'up', 'year'],
  ['Tỷ lệ hộ nghèo giảm còn', '%', 'society', 'down', 'year'],
  ['Số hộ thoát nghèo', 'hộ', 'society', 'up', 'year'],
  ['Tỷ lệ thất nghiệp khu vực thành thị', '%', 'society', 'down', 'year'],
  ['Lao động được tạo việc làm mới', 'lao động', 'society', 'up', 'quarter'],
  ['Lao động đi làm việc ở nước ngoài', 'lao động', 'society', 'up', 'quarter'],
  ['Tỷ lệ lao động qua đào tạo', '%', 'society', 'up', 'year'],
  ['Tỷ lệ bao phủ BHYT', '%', 'society', 'up', 'year'],
  ['Tỷ lệ tham gia bảo hiểm xã hội', '%', 'society', 'up', 'year'],
  ['Số giường bệnh trên 1 vạn dân', 'giường', 'society', 'up', 'year'],
  ['Số bác sĩ trên 1 vạn dân', 'bác sĩ', 'society', 'up', 'year'],
  ['Tỷ lệ trẻ em dưới 5 tuổi suy dinh dưỡng thể thấp còi', '%', 'society', 'down', 'year'],
  ['Tỷ lệ tăng dân số tự nhiên', '%', 'society', 'down', 'year'],
  ['Tỷ lệ sinh con thứ 3 trở lên', '%', 'society', 'down', 'year'],
  ['Tỷ số giới tính khi sinh', 'bé trai/100 bé gái', 'society', 'down', 'year'],
  ['Mức giảm sinh', '‰', 'society', 'up', 'year'],
  ['Tỷ lệ trường học đạt chuẩn quốc gia', '%', 'society', 'up', 'year'],
  ['Tỷ lệ học sinh bỏ học', '%', 'society', 'down', 'year'],
  ['Tỷ lệ tốt nghiệp trung học phổ thông', '%', 'society', 'up', 'year'],
  ['Tỷ lệ gia đình văn hóa', '%', 'society', 'up', 'year'],
  ['Xóa nhà tạm, nhà dột nát', 'căn', 'society', 'up', 'year'],
  ['Tuổi thọ trung bình', 'tuổi', 'society', 'up', 'year'],
  ['Tỷ lệ che phủ rừng', '%', 'environment', 'up', 'year'],
  ['Tỷ lệ thu gom rác thải sinh hoạt đô thị', '%', 'environment', 'up', 'year'],
  ['Tỷ lệ dân số nông thôn dùng nước hợp vệ sinh', '%', 'environment', 'up', 'year'],
  ['Tỷ lệ dân cư thành thị được sử dụng nước sạch', '%', 'environment', 'up', 'year'],
  ['Khu công nghiệp có hệ thống xử lý nước thải', '%', 'environment', 'up', 'year'],
  ['Tỷ lệ thất thoát nước sạch', '%', 'environment', 'down', 'year'],
  ['Tuyển chọn, gọi công dân nhập ngũ', 'công dân', 'defence_security', 'up', 'year'],
  ['Số vụ tai nạn giao thông', 'vụ', 'defence_security', 'down', 'month'],
  ['Giảm số vụ phạm pháp hình sự', '%', 'defence_security', 'up', 'year'],
  ['Tỷ lệ điều tra, khám phá tội phạm', '%', 'defence_security', 'up', 'year'],
  ['Xã, phường đạt chuẩn an toàn về an ninh trật tự', '%', 'defence_security', 'up', 'year'],
  ['Tỷ lệ hồ sơ giải quyết đúng hạn', '%', 'government', 'up', 'quarter'],
  ['Tỷ lệ hồ sơ trễ hạn', '%', 'government', 'down', 'quarter'],
  ['Mức độ hài lòng của người dân', '%', 'government', 'up', 'year'],
  ['Xếp hạng chỉ số PCI', 'hạng', 'government', 'down', 'year'],
  ['Điểm chỉ số PAR Index', 'điểm', 'government', 'up', 'year'],
  ['Kết nạp đảng viên mới', 'đảng viên', 'party_building', 'up', 'quarter'],
  ['Tổ chức đảng hoàn thành tốt nhiệm vụ', '%', 'party_building', 'up', 'year'],
];

describe('the inferred definition of a new indicator', () => {
  it.each(['Vận động Quỹ "Vì người nghèo"', 'Tỷ lệ hộ được công nhận và giữ vững danh hiệu văn hóa'])(
    'wants more of %s',
    (name) => expect(guessIndicatorFields(name, null).direction).toBe('up'),
  );

  it.each(USUAL)('%s (%s): %s, %s, %s', (name, unit, area, direction, frequency) =>
    expect(guessIndicatorFields(name, unit)).toMatchObject({ area, direction, frequency }),
  );

  it.each([
    ['Thu ngân sách nhà nước', 'tỷ đồng', 'sum'],
    ['Tổng vốn đầu tư toàn xã hội', 'tỷ đồng', 'sum'],
    ['Huy động vốn đầu tư toàn xã hội', 'tỷ đồng', 'sum'],
    ['Diện tích gieo trồng lúa', 'ha', 'sum'],
    ['Số người tham gia bảo hiểm xã hội tăng thêm', 'người', 'sum'],
    ['Doanh nghiệp thành lập mới', 'doanh nghiệp', 'sum'],
    ['Dư nợ tín dụng', 'tỷ đồng', 'last'],
    ['Tổng đàn heo', 'con', 'last'],
    ['Diện tích nuôi tôm công nghệ cao', 'ha', 'last'],
    ['Tỷ lệ hộ nghèo', '%', 'last'],
    ['Mức giảm tỷ lệ hộ nghèo', '%', 'none'],
    ['Diện tích lúa', 'ha', 'none'],
    ['Diện tích được tưới', 'ha', 'none'],
    ['Diện tích rừng trồng tập trung', 'ha', 'sum'],
    ['Tổng vốn huy động toàn xã hội', 'tỷ đồng', 'none'],
    ['Phát triển đảng viên mới', 'đảng viên', 'sum'],
    ['Tổng mức lưu chuyển hàng hóa', 'tỷ đồng', 'sum'],
    ['Diện tích giải phóng mặt bằng', 'ha', 'none'],
    ['Diện tích đất nông nghiệp được tích tụ, tập trung', 'ha', 'none'],
    ['Diện tích đất thu hồi', 'ha', 'none'],
    ['Diện tích nhà ở xã hội hoàn thành', 'm2', 'none'],
    ['Diện tích đất tích tụ lũy kế', 'ha', 'last'],
    ['Diện tích rừng hiện có', 'ha', 'last'],
    ['Giá trị sản xuất trên 1 ha đất canh tác', 'triệu đồng', 'none'],
    ['Giá trị sản phẩm thu hoạch trên một héc ta', 'triệu đồng', 'none'],
    ['Giá trị sản xuất trên một đơn vị diện tích', 'triệu đồng', 'none'],
    ['Số cụm công nghiệp', 'cụm', 'none'],
    ['Dân số trung bình', 'người', 'none'],
    ['Chỉ số sản xuất công nghiệp', '%', 'none'],
    ['GRDP bình quân đầu người', 'triệu đồng', 'none'],
  ])('computes the year of "%s" (%s) by %s', (name, unit, way) =>
    expect(guessIndicatorFields(name, unit).timeAggregation).toBe(way),
  );

  it('treats a small whole number of an index without a unit as its rank', () => {
    expect(guessIndicatorFields('Chỉ số PCI', null, '12').direction).toBe('down');
    expect(guessIndicatorFields('Chỉ số PCI', null, '66.35').direction).toBe('up');
  });

  it('leaves unknown fields empty', () =>
    expect(guessIndicatorFields('Số đèn lồng', 'chiếc')).toMatchObject({
      area: 'other',
      direction: 'up',
      frequency: 'year',
    }));
});

it.each([
  ['Thuế bảo vệ môi trường', 'economy'],
  ['Chi bảo vệ môi trường', 'environment'],
])('puts "%s" in the area %s', (name, area) =>
  expect(guessIndicatorFields(name, 'tỷ đồng', '12').area).toBe(area),
);
