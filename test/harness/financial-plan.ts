// Financial plans for tests, and forms with invented figures in the layout of Decree 31/2017.

import { seedFinancialPlan } from '../../seeds/ben-tre/seed-financial-plan.ts';
import type { Seeder } from '../../seeds/seeder.ts';
import { contract as documents } from '../../src/features/documents/contract.ts';
import { contract, type PlanKind } from '../../src/features/financial-plans/contract.ts';
import type { World } from './world.ts';

export const startPlan = async (world: World, firstYear = 2021, kind: PlanKind = 'five_year') =>
  (await world.call('nga', contract.createFinancialPlan, { kind, firstYear })).body.id;

export const addOpinion = async (world: World) =>
  (await world.call('nga', documents.createDocument, { type: 'ket_luan', title: 'Kết luận hội nghị' })).body
    .id;

/** The two plans of the demonstration. */
export const addDemoPlans = async (world: World) => {
  const call: Seeder['call'] = async (_who, _at, endpoint, input) => {
    const { status, body } = await world.call('nga', endpoint, input);
    if (status !== 200) throw new Error(JSON.stringify(body));
    return body;
  };
  await seedFinancialPlan({ call } as Seeder, new Map([['NQ-2022', await addOpinion(world)]]));
  const { plans } = (await world.call('nga', contract.listFinancialPlans, {})).body;
  return { threeYear: plans[0]!.id, fiveYear: plans[1]!.id };
};

/** For the plan 2021–2025. Its spending includes 1.200 tỷ đồng that it does not list. */
export const FORM_02 = `Biểu mẫu số 02;;;;;;
;KẾ HOẠCH TÀI CHÍNH - NGÂN SÁCH GIAI ĐOẠN 05 NĂM 2021-2025;;;;;
;;;;;;Đơn vị: Triệu đồng
STT;Nội dung;Mục tiêu giai đoạn trước;Thực hiện giai đoạn trước;;;Kế hoạch giai đoạn 2021-2025
;;;Tổng giai đoạn;Năm thứ tư;Năm thứ năm;
A;B;1;2;3;4;5
B;TỔNG THU NSNN TRÊN ĐỊA BÀN;18.900.000;20.380.000;4.400.000;4.750.000;29.500.000
;Tốc độ tăng thu NSNN trên địa bàn (%);;8,1;;;8,5
I;Thu nội địa;18.700.000;20.150.000;4.350.000;4.690.000;29.050.000
;Trong đó: Thu tiền sử dụng đất;;900.000;;;1.800.000
II;Thu từ dầu thô (nếu có);-;-;;;-
III;Thu từ hoạt động xuất, nhập khẩu (nếu có);200.000;230.000;50.000;60.000;450.000
C;TỔNG THU NSĐP;;;;;60.500.000
I;Thu NSĐP được hưởng theo phân cấp;;;;;26.850.000
II;Thu bổ sung từ ngân sách cấp trên;;;;;33.650.000
-;Thu bổ sung cân đối ngân sách;;;;;25.150.000
-;Thu bổ sung có mục tiêu;;;;;8.500.000
D;TỔNG CHI NSĐP;;;;;61.100.000
I;Chi đầu tư phát triển (1);;;;;17.200.000
II;Chi thường xuyên;;;;;42.640.000
;Trong đó: Chi giáo dục - đào tạo và dạy nghề;;;;;15.000.000
III;Chi trả nợ lãi các khoản do chính quyền địa phương vay;;;;;60.000
E;BỘI CHI/BỘI THU NSĐP;;;;;600.000
G;TỔNG MỨC VAY, TRẢ NỢ CỦA NSĐP;;;;;
I;Hạn mức dư nợ vay tối đa của NSĐP;;;;;1.290.000
II;Mức dư nợ đầu kỳ (năm);;;;;410.000
III;Trả nợ gốc vay trong kỳ (năm);;;;;250.000
-;Từ nguồn vay để trả nợ gốc;;;;;160.000
-;"Từ nguồn bội thu NSĐP; tăng thu, tiết kiệm chi; kết dư ngân sách cấp tỉnh";;;;;90.000
IV;Tổng mức vay trong kỳ (năm);;;;;760.000
-;Vay để bù đắp bội chi;;;;;600.000
-;Vay để trả nợ gốc;;;;;160.000
V;Mức dư nợ cuối kỳ (năm);;;;;920.000
`;
