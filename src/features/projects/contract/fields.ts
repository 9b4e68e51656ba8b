// The plain fields of a project: a new one needs its column in a migration and an entry here.
import type { PlainFields } from '../../../kernel/record-fields.ts';

export const projectFields = {
  group: {
    type: 'choice',
    column: 'investment_group',
    label: { vi: 'Nhóm dự án', en: 'Group' },
    // Law 58/2024/QH15.
    options: {
      national: { vi: 'Quan trọng quốc gia', en: 'National importance' },
      a: { vi: 'A', en: 'A' },
      b: { vi: 'B', en: 'B' },
      c: { vi: 'C', en: 'C' },
    },
    isInWorkbook: true,
  },
  sector: {
    type: 'choice',
    column: 'sector',
    label: { vi: 'Ngành, lĩnh vực', en: 'Sector' },
    // Law 58/2024/QH15, art. 7.
    options: {
      defence: { vi: 'Quốc phòng', en: 'Defence' },
      security: { vi: 'An ninh và trật tự, an toàn xã hội', en: 'Security and public order' },
      education: { vi: 'Giáo dục, đào tạo và giáo dục nghề nghiệp', en: 'Education and training' },
      science: { vi: 'Khoa học, công nghệ', en: 'Science and technology' },
      health: { vi: 'Y tế, dân số và gia đình', en: 'Health, population and family' },
      culture: { vi: 'Văn hóa, thông tin', en: 'Culture and information' },
      broadcasting: { vi: 'Phát thanh, truyền hình, thông tấn', en: 'Broadcasting and news' },
      sport: { vi: 'Thể dục, thể thao', en: 'Sport' },
      environment: { vi: 'Bảo vệ môi trường', en: 'Environment' },
      economy: { vi: 'Các hoạt động kinh tế', en: 'Economic activities' },
      administration: {
        vi: 'Hoạt động của cơ quan nhà nước, Đảng, đoàn thể',
        en: 'State, Party and mass organisations',
      },
      social: { vi: 'Xã hội', en: 'Social affairs' },
      other: { vi: 'Nhiệm vụ, chương trình, dự án khác', en: 'Other' },
    },
    isInWorkbook: true,
  },
  fieldClass: {
    type: 'choice',
    column: 'field_class',
    label: { vi: 'Loại công trình để phân nhóm', en: 'Field that decides the group' },
    options: {
      major_infrastructure: {
        vi: 'Cầu, cảng, sân bay, đường sắt, quốc lộ; điện, khai khoáng, luyện kim; nhà ở',
        en: 'Bridges, ports, airports, railways, national roads; power, mining, metallurgy; housing',
      },
      infrastructure: {
        vi: 'Giao thông khác; thủy lợi, cấp thoát nước, hạ tầng kỹ thuật; viễn thông',
        en: 'Other transport; irrigation, water, technical works; telecommunications',
      },
      agriculture: {
        vi: 'Nông, lâm, thủy sản; khu đô thị mới; công nghiệp khác',
        en: 'Farming, forestry, fisheries; new towns; other industry',
      },
      civil: {
        vi: 'Y tế, văn hóa, giáo dục, khoa học; du lịch, thể thao; dân dụng; quốc phòng',
        en: 'Health, culture, education, science; tourism, sport; civil buildings; defence',
      },
      always_a: {
        vi: 'Hạ tầng khu công nghiệp; sản xuất chất độc hại, chất nổ',
        en: 'Industrial park infrastructure; toxic or explosive production',
      },
    },
    isInWorkbook: true,
  },
  nationalCriterion: {
    type: 'choice',
    column: 'national_criterion',
    label: { vi: 'Tiêu chí quan trọng quốc gia', en: 'Criterion of national importance' },
    // Law 58/2024/QH15, art. 8; the criterion of capital is computed.
    options: {
      nuclear: { vi: 'Nhà máy điện hạt nhân', en: 'Nuclear power plant' },
      land: {
        vi: 'Chuyển mục đích đất rừng, đất lúa quy mô lớn',
        en: 'Large conversion of forest or rice land',
      },
      resettlement: { vi: 'Di dân tái định cư quy mô lớn', en: 'Large resettlement' },
      special_mechanism: { vi: 'Cần cơ chế đặc biệt của Quốc hội', en: 'Needs a special mechanism' },
    },
    isInWorkbook: true,
  },
  managedBy: {
    type: 'choice',
    column: 'managed_by',
    label: { vi: 'Cấp quản lý', en: 'Managing level' },
    options: {
      central: { vi: 'Trung ương', en: 'Central government' },
      province: { vi: 'Tỉnh', en: 'Province' },
      district: { vi: 'Huyện', en: 'District' },
      commune: { vi: 'Xã', en: 'Commune' },
    },
    isInWorkbook: true,
  },
  decidedOn: {
    type: 'day',
    column: 'decided_on',
    label: { vi: 'Ngày quyết định chủ trương', en: 'Day of the policy decision' },
    isInWorkbook: true,
  },
  investor: {
    type: 'text',
    column: 'investor',
    maxLength: 300,
    label: { vi: 'Chủ đầu tư', en: 'Investor' },
    isInWorkbook: true,
  },
  totalCost: {
    type: 'decimal',
    column: 'total_cost',
    decimals: 3,
    unit: { vi: 'triệu đồng', en: 'million đồng' },
    label: { vi: 'Tổng mức đầu tư', en: 'Total cost' },
    isInWorkbook: true,
  },
  startsOn: {
    type: 'day',
    column: 'starts_on',
    label: { vi: 'Khởi công', en: 'Start' },
    isInWorkbook: true,
  },
  endsOn: {
    type: 'day',
    column: 'ends_on',
    label: { vi: 'Hoàn thành', en: 'Completion' },
    isInWorkbook: true,
  },
  place: {
    type: 'text',
    column: 'place',
    maxLength: 300,
    label: { vi: 'Địa điểm', en: 'Place' },
    isInWorkbook: true,
  },
  size: {
    type: 'text',
    column: 'size',
    maxLength: 500,
    label: { vi: 'Quy mô', en: 'Size' },
    example: { vi: 'Dài 17,6 km, 4 làn xe', en: '17.6 km, four lanes' },
    isInWorkbook: true,
  },
  latitude: {
    type: 'decimal',
    column: 'latitude',
    decimals: 6,
    unit: { vi: 'độ', en: 'degrees' },
    label: { vi: 'Vĩ độ', en: 'Latitude' },
    isInWorkbook: true,
  },
  longitude: {
    type: 'decimal',
    column: 'longitude',
    decimals: 6,
    unit: { vi: 'độ', en: 'degrees' },
    label: { vi: 'Kinh độ', en: 'Longitude' },
    isInWorkbook: true,
  },
  note: {
    type: 'text',
    column: 'note',
    maxLength: 4000,
    isLong: true,
    label: { vi: 'Ghi chú', en: 'Note' },
    isInWorkbook: true,
  },
} as const satisfies PlainFields;
