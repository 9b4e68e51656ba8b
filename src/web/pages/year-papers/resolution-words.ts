import { defineWords } from '../../i18n.ts';

export const words = defineWords('year-resolution', {
  vi: {
    title: 'Năm {{year}}: kiểm tra nghị quyết trước khi lưu',
    rival: 'Có thể năm {{year}} đang dùng nhầm nghị quyết',
    current: 'Đang dùng',
    proposed: 'Chưa lưu',
    targets: '{{count}} chỉ tiêu',
    ifSaved:
      'Nếu lưu ở trang này, chỉ tiêu của năm không đổi: văn bản mới chỉ được lưu làm số liệu khác. Để dùng nó làm nghị quyết của năm:',
    toCurrent: 'Mở nghị quyết đang dùng',
    withdraw:
      'và bấm “Hủy ghi nhận thông qua”; không cần bỏ dự thảo. Nếu hội nghị đã chốt số liệu hoặc thông báo đã công bố thì không hủy được; khi đó hãy lập bản sửa đổi.',
    toProposed: 'Mở văn bản mới',
    adopt: 'và lưu ở đó, chọn “Lập nghị quyết từ văn bản này” và “Đã thông qua”.',
    compose: 'Soạn lại thông báo, nếu có: dự thảo đã soạn vẫn theo chỉ tiêu cũ.',
    two: 'Năm {{year}} có hai nghị quyết',
    taken: 'Sẽ dùng',
    other: 'Không dùng',
    takesLater:
      'Plenum lấy chỉ tiêu của nghị quyết ban hành sau, hoặc thả vào trước nếu cùng ngày; nghị quyết kia chỉ được lưu làm số liệu. Nếu chọn nhầm, trước khi lưu ở trang này:',
    toOther: 'Mở nghị quyết kia',
    lateAnnex: 'Phụ lục “{{title}}” có {{count}} chỉ tiêu mà nghị quyết đã thông qua chưa có.',
    toAdd:
      'và bấm “Hủy ghi nhận thông qua” trước khi lưu ở trang này; nếu không, chúng chỉ được lưu làm số liệu.',
    amendment:
      'Nghị quyết năm {{year}} có bản sửa đổi đang chờ thông qua. Chỉ tiêu thêm hoặc sửa trong đó chưa được tính.',
    toAmendment: 'Mở bản sửa đổi',
  },
  en: {
    title: '{{year}}: check the resolution before saving',
    rival: '{{year}} may be using the wrong resolution',
    current: 'In use',
    proposed: 'Not saved',
    targets: '{{count}} targets',
    targets_one: '{{count}} target',
    ifSaved:
      'Saving on this page keeps the targets of the year, and stores the new document as other figures. To make it the resolution of the year:',
    toCurrent: 'Open the resolution in use',
    withdraw:
      'and withdraw its adoption; the draft need not be deleted. This is refused once a conference has frozen its figures or an announcement is published; make an amendment then.',
    toProposed: 'Open the new document',
    adopt: 'and save it there, with “Create a resolution from this document” and as adopted.',
    compose: 'Compose the announcement again, if there is one: an existing draft keeps the old targets.',
    two: '{{year}} has two resolutions',
    taken: 'Will be used',
    other: 'Not used',
    takesLater:
      'Plenum takes the targets of the later resolution, or of the first upload if both are of one day, and stores the other as figures only. If that is wrong, before saving on this page:',
    toOther: 'Open the other resolution',
    lateAnnex: 'The annex “{{title}}” has {{count}} targets that the adopted resolution lacks.',
    lateAnnex_one: 'The annex “{{title}}” has {{count}} target that the adopted resolution lacks.',
    toAdd:
      'and withdraw its adoption before saving on this page; otherwise the annex is stored as figures only.',
    amendment:
      'An amendment of the resolution of {{year}} is waiting for adoption. Targets added or changed in it do not count yet.',
    toAmendment: 'Open the amendment',
  },
});
