// Generated from migrations/ by "npm run generate". Do not edit.
import type { Generated } from 'kysely';

export type Database = {
  adopted_paper: AdoptedPaperTable;
  agenda_item: AgendaItemTable;
  announcement: AnnouncementTable;
  announcement_photo: AnnouncementPhotoTable;
  announcement_revision: AnnouncementRevisionTable;
  announcement_version: AnnouncementVersionTable;
  approval: ApprovalTable;
  attendance: AttendanceTable;
  auth_account: AuthAccountTable;
  auth_session: AuthSessionTable;
  auth_two_factor: AuthTwoFactorTable;
  auth_user: AuthUserTable;
  auth_verification: AuthVerificationTable;
  ballot_box: BallotBoxTable;
  band_scheme: BandSchemeTable;
  baseline: BaselineTable;
  body: BodyTable;
  capital_carry_over: CapitalCarryOverTable;
  capital_explanation: CapitalExplanationTable;
  capital_line: CapitalLineTable;
  capital_line_change: CapitalLineChangeTable;
  capital_plan: CapitalPlanTable;
  capital_plan_source: CapitalPlanSourceTable;
  capital_plan_step: CapitalPlanStepTable;
  capital_plan_version: CapitalPlanVersionTable;
  capital_sheet_memory: CapitalSheetMemoryTable;
  capital_transfer: CapitalTransferTable;
  capital_transfer_move: CapitalTransferMoveTable;
  cascade_duty: CascadeDutyTable;
  cascade_review: CascadeReviewTable;
  cascade_submission: CascadeSubmissionTable;
  comment: CommentTable;
  composite: CompositeTable;
  composite_component: CompositeComponentTable;
  composite_edition: CompositeEditionTable;
  composite_version: CompositeVersionTable;
  conclusion: ConclusionTable;
  conference: ConferenceTable;
  conference_day: ConferenceDayTable;
  conference_paper: ConferencePaperTable;
  convening: ConveningTable;
  correction: CorrectionTable;
  declared_rating: DeclaredRatingTable;
  dimension: DimensionTable;
  dimension_member: DimensionMemberTable;
  disbursement: DisbursementTable;
  disbursement_publication: DisbursementPublicationTable;
  disbursement_schedule: DisbursementScheduleTable;
  disbursement_series: DisbursementSeriesTable;
  disbursement_statement: DisbursementStatementTable;
  discussion_group: DiscussionGroupTable;
  discussion_member: DiscussionMemberTable;
  dismissed_result: DismissedResultTable;
  document: DocumentTable;
  document_figure: DocumentFigureTable;
  document_file: DocumentFileTable;
  document_reader: DocumentReaderTable;
  document_relation: DocumentRelationTable;
  due_move: DueMoveTable;
  event: EventTable;
  event_head: EventHeadTable;
  exchange_link: ExchangeLinkTable;
  field_edit: FieldEditTable;
  file: FileTable;
  file_piece: FilePieceTable;
  financial_plan: FinancialPlanTable;
  financial_scenario: FinancialScenarioTable;
  financial_step: FinancialStepTable;
  financial_value: FinancialValueTable;
  financial_version: FinancialVersionTable;
  follow_up_item: FollowUpItemTable;
  formula_input: FormulaInputTable;
  grading_mark: GradingMarkTable;
  grading_scheme: GradingSchemeTable;
  grading_sheet: GradingSheetTable;
  hall: HallTable;
  import_mapping: ImportMappingTable;
  indicator: IndicatorTable;
  indicator_breakdown: IndicatorBreakdownTable;
  indicator_making_past: IndicatorMakingPastTable;
  indicator_rule: IndicatorRuleTable;
  indicator_value: IndicatorValueTable;
  indicator_with_figures: IndicatorWithFiguresTable;
  invitation: InvitationTable;
  item_stage: ItemStageTable;
  learned_name: LearnedNameTable;
  mail: MailTable;
  mail_attachment: MailAttachmentTable;
  minutes_edit: MinutesEditTable;
  minutes_submission: MinutesSubmissionTable;
  motion: MotionTable;
  notice: NoticeTable;
  notice_mail: NoticeMailTable;
  obstacle: ObstacleTable;
  office_template: OfficeTemplateTable;
  open_data_settings: OpenDataSettingsTable;
  opinion: OpinionTable;
  org_unit: OrgUnitTable;
  paper_note: PaperNoteTable;
  paper_opening: PaperOpeningTable;
  paper_reader: PaperReaderTable;
  paper_receipt: PaperReceiptTable;
  paper_version: PaperVersionTable;
  person: PersonTable;
  person_with_figures: PersonWithFiguresTable;
  plan_path: PlanPathTable;
  poll: PollTable;
  poll_correction: PollCorrectionTable;
  poll_voter: PollVoterTable;
  programme_adoption: ProgrammeAdoptionTable;
  programme_change: ProgrammeChangeTable;
  programme_feed: ProgrammeFeedTable;
  programme_item: ProgrammeItemTable;
  project: ProjectTable;
  project_change: ProjectChangeTable;
  project_contributor: ProjectContributorTable;
  project_decision: ProjectDecisionTable;
  project_link: ProjectLinkTable;
  project_milestone: ProjectMilestoneTable;
  project_next_decision: ProjectNextDecisionTable;
  project_source: ProjectSourceTable;
  published_fact: PublishedFactTable;
  reading: ReadingTable;
  reading_decision: ReadingDecisionTable;
  reading_page: ReadingPageTable;
  reading_scan: ReadingScanTable;
  regulation: RegulationTable;
  regulation_amendment: RegulationAmendmentTable;
  report_due: ReportDueTable;
  resolution: ResolutionTable;
  resolution_clause: ResolutionClauseTable;
  resolution_target: ResolutionTargetTable;
  role_grant: RoleGrantTable;
  round_closing: RoundClosingTable;
  rule_input: RuleInputTable;
  schema_migration: SchemaMigrationTable;
  search_entry: SearchEntryTable;
  self_review: SelfReviewTable;
  self_review_entry: SelfReviewEntryTable;
  sign_in_attempt: SignInAttemptTable;
  sitting_attendance: SittingAttendanceTable;
  snapshot: SnapshotTable;
  snapshot_fact: SnapshotFactTable;
  speech: SpeechTable;
  spent_token: SpentTokenTable;
  steering_conclusion: SteeringConclusionTable;
  steering_group: SteeringGroupTable;
  steering_meeting: SteeringMeetingTable;
  steering_member: SteeringMemberTable;
  submission: SubmissionTable;
  submission_remark: SubmissionRemarkTable;
  submission_reply: SubmissionReplyTable;
  submission_step: SubmissionStepTable;
  target: TargetTable;
  task: TaskTable;
  task_bulk: TaskBulkTable;
  task_contributor: TaskContributorTable;
  task_feed: TaskFeedTable;
  task_file: TaskFileTable;
  task_group: TaskGroupTable;
  task_import_part: TaskImportPartTable;
  task_link: TaskLinkTable;
  task_reader: TaskReaderTable;
  task_settings: TaskSettingsTable;
  task_step: TaskStepTable;
  term: TermTable;
  unit_change: UnitChangeTable;
  unit_change_part: UnitChangePartTable;
  unit_hierarchy: UnitHierarchyTable;
  unit_parent_past: UnitParentPastTable;
  unit_place: UnitPlaceTable;
  unit_place_past: UnitPlacePastTable;
  unit_plan: UnitPlanTable;
  unit_report: UnitReportTable;
  unit_total: UnitTotalTable;
  unit_with_figures: UnitWithFiguresTable;
  used_code: UsedCodeTable;
  value_file: ValueFileTable;
  value_lock: ValueLockTable;
  webhook: WebhookTable;
  webhook_delivery: WebhookDeliveryTable;
};

type AdoptedPaperTable = {
  body_id: string;
  agenda_item_id: string;
  document_id: string;
};

type AgendaItemTable = {
  body_id: string;
  id: string;
  conference_id: string;
  ordinal: number;
  title: string;
  kind: string;
  held_on: string | null;
  presenter: string | null;
  confidentiality: Generated<string>;
  document_id: string | null;
  planned_minutes: number | null;
  members_only: Generated<boolean>;
};

type AnnouncementTable = {
  body_id: string;
  id: string;
  conference_id: string | null;
  snapshot_id: string;
  title: string;
  slug: string | null;
  content: unknown;
  official: unknown;
  revision: Generated<number>;
  comments_open: Generated<boolean>;
  created_by: string | null;
  created_at: string;
  updated_by: string | null;
  updated_at: string;
  added_fact_ids: Generated<unknown>;
};

type AnnouncementPhotoTable = {
  body_id: string;
  id: string;
  announcement_id: string;
  file_id: string;
  width: number;
  height: number;
  added_at: string;
  published_at: string | null;
};

type AnnouncementRevisionTable = {
  body_id: string;
  announcement_id: string;
  revision: number;
  title: string;
  content: unknown;
  snapshot_id: string;
  saved_by: string | null;
  saved_at: string;
  replaced_by: string;
  replaced_at: string;
};

type AnnouncementVersionTable = {
  body_id: string;
  announcement_id: string;
  version: number;
  title: string;
  content: string;
  hash: string;
  note: string | null;
  snapshot_id: string;
  published_by: string | null;
  published_at: string;
};

type ApprovalTable = {
  body_id: string;
  id: string;
  resolution_id: string | null;
  announcement_id: string | null;
  state: Generated<string>;
  lines: unknown;
  text_hash: string;
  note: string | null;
  needed_on: string | null;
  needed_time: string | null;
  submitted_by: string | null;
  submitted_at: string;
  decided_by: string | null;
  decided_at: string | null;
  remarks: string | null;
  closed_at: string | null;
  correction_note: string | null;
};

type AttendanceTable = {
  body_id: string;
  id: string;
  conference_id: string;
  ordinal: number;
  person_id: string | null;
  name: string;
  title: string | null;
  role: string;
  state: string;
  reason: string | null;
  email: string | null;
  seat: string | null;
  revision: Generated<number>;
  invited_for: string | null;
  answer: unknown;
  movements: Generated<unknown>;
};

type AuthAccountTable = {
  id: string;
  account_id: string;
  provider_id: string;
  user_id: string;
  access_token: string | null;
  refresh_token: string | null;
  id_token: string | null;
  access_token_expires_at: string | null;
  refresh_token_expires_at: string | null;
  scope: string | null;
  password: string | null;
  created_at: Generated<string>;
  updated_at: Generated<string>;
};

type AuthSessionTable = {
  id: string;
  token: string;
  user_id: string;
  expires_at: string;
  ip_address: string | null;
  user_agent: string | null;
  created_at: Generated<string>;
  updated_at: Generated<string>;
};

type AuthTwoFactorTable = {
  id: string;
  secret: string;
  backup_codes: string;
  user_id: string;
  verified: Generated<boolean>;
  failed_verification_count: Generated<number>;
  locked_until: string | null;
};

type AuthUserTable = {
  id: string;
  name: string;
  email: string;
  email_verified: Generated<boolean>;
  image: string | null;
  two_factor_enabled: Generated<boolean>;
  created_at: Generated<string>;
  updated_at: Generated<string>;
};

type AuthVerificationTable = {
  id: string;
  identifier: string;
  value: string;
  expires_at: string;
  created_at: Generated<string>;
  updated_at: Generated<string>;
};

type BallotBoxTable = {
  body_id: string;
  poll_id: string;
  sealed_key: string;
  sealed_tally: string;
};

type BandSchemeTable = {
  body_id: string;
  id: string;
  name: string;
  version: number;
  edges: unknown;
  note: string | null;
  is_active: Generated<boolean>;
  created_by: string | null;
  created_at: string;
};

type BaselineTable = {
  body_id: string;
  id: string;
  target_id: string;
  name: string;
  label: string | null;
  value: string | null;
  value_min: string | null;
  value_max: string | null;
  is_rating: Generated<boolean>;
  illustrative: Generated<boolean>;
  note: string | null;
  source_document_id: string | null;
  source_start: number | null;
  source_end: number | null;
  source_text: string | null;
};

type BodyTable = {
  id: string;
  slug: string;
  name: string;
  short_name: string;
  kind: string;
  place: string;
  settings: Generated<unknown>;
  created_at: Generated<string>;
  approvals: Generated<string>;
};

type CapitalCarryOverTable = {
  body_id: string;
  line_id: string;
  carried: string;
  cancelled: string;
  carry_case: string | null;
  payable_until: string | null;
  decided_on: string;
  document_id: string | null;
  document_number: string | null;
};

type CapitalExplanationTable = {
  body_id: string;
  plan_id: string;
  finding_key: string;
  text: string;
  document_id: string | null;
  made_by: string | null;
  made_at: string;
};

type CapitalLineTable = {
  body_id: string;
  id: string;
  plan_id: string;
  project_id: string;
  source: string;
  kind: string;
  programme: string | null;
  assigned: Generated<string>;
  added: Generated<string>;
  adjusted: Generated<string>;
  accepted: Generated<string>;
  paid: Generated<string>;
  advance: Generated<string>;
  reported_month: number | null;
  priority: string | null;
  payable_until: string | null;
};

type CapitalLineChangeTable = {
  body_id: string;
  plan_id: string;
  version: number;
  line_id: string;
  project_id: string;
  source: string;
  kind: string;
  programme: string | null;
  old_assigned: string | null;
  old_added: string | null;
  old_adjusted: string | null;
  old_priority: string | null;
  assigned: string | null;
  added: string | null;
  adjusted: string | null;
  priority: string | null;
};

type CapitalPlanTable = {
  body_id: string;
  id: string;
  kind: string;
  first_year: number;
  last_year: number;
  version: Generated<number>;
  illustrative: Generated<boolean>;
  created_by: string | null;
  created_at: string;
};

type CapitalPlanSourceTable = {
  body_id: string;
  plan_id: string;
  source: string;
  assigned: string;
  added: string;
};

type CapitalPlanStepTable = {
  body_id: string;
  plan_id: string;
  step: string;
  decided_on: string;
  document_id: string | null;
  document_number: string | null;
  note: string | null;
};

type CapitalPlanVersionTable = {
  body_id: string;
  plan_id: string;
  version: number;
  kind: string;
  reason: string | null;
  document_id: string | null;
  totals: unknown;
  changed_lines: Generated<number>;
  made_by: string | null;
  made_at: string;
};

type CapitalSheetMemoryTable = {
  body_id: string;
  id: string;
  person_id: string | null;
  key: string;
  value: unknown;
  saved_at: string;
};

type CapitalTransferTable = {
  body_id: string;
  id: string;
  plan_id: string;
  reason: string;
  state: Generated<string>;
  proposed_by: string | null;
  proposed_at: string;
  decided_on: string | null;
  document_id: string | null;
  document_number: string | null;
  note: string | null;
  version: number | null;
};

type CapitalTransferMoveTable = {
  body_id: string;
  transfer_id: string;
  ordinal: number;
  from_project_id: string;
  to_project_id: string;
  source: string;
  kind: string;
  programme: string | null;
  amount: string;
};

type CascadeDutyTable = {
  body_id: string;
  id: string;
  document_id: string;
  unit_id: string;
  document_type: string | null;
  due_on: string | null;
  owner_id: string | null;
  note: string | null;
  answer_id: string | null;
  answered_on: string | null;
  excused: string | null;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
  created_by: string | null;
  created_at: string;
};

type CascadeReviewTable = {
  body_id: string;
  id: string;
  document_id: string;
  kind: string;
  years: number | null;
  due_on: string;
  quote: string | null;
  owner_id: string | null;
  report_id: string | null;
  held_on: string | null;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
  created_by: string | null;
  created_at: string;
};

type CascadeSubmissionTable = {
  body_id: string;
  id: string;
  duty_id: string;
  symbol: string;
  issued_on: string;
  title: string;
  summary: string | null;
  file_id: string;
  format: string;
  text: string;
  state: Generated<string>;
  submitted_by: string | null;
  submitted_at: string;
  decided_by: string | null;
  decided_at: string | null;
  note: string | null;
};

type CommentTable = {
  body_id: string;
  id: string;
  announcement_id: string;
  name: string;
  text: string;
  status: Generated<string>;
  created_at: string;
  decided_by: string | null;
  decided_at: string | null;
  decide_reason: string | null;
};

type CompositeTable = {
  body_id: string;
  id: string;
  code: string;
  name_vi: string;
  name_en: string | null;
  publisher: string | null;
  score_indicator_id: string;
  rank_indicator_id: string;
  version: Generated<number>;
};

type CompositeComponentTable = {
  body_id: string;
  composite_id: string;
  indicator_id: string;
  position: number;
  weight: string | null;
  max_score: string | null;
  from_year: number;
  rank_indicator_id: string | null;
};

type CompositeEditionTable = {
  body_id: string;
  composite_id: string;
  period: string;
  ranked_count: number;
  published_on: string | null;
};

type CompositeVersionTable = {
  body_id: string;
  composite_id: string;
  from_year: number;
  combine: string;
};

type ConclusionTable = {
  body_id: string;
  id: string;
  agenda_item_id: string;
  text: string;
  recorded_at: string;
  recorded_by: string | null;
};

type ConferenceTable = {
  body_id: string;
  id: string;
  title: string;
  no: number | null;
  organ: string;
  term: string | null;
  extended: Generated<boolean>;
  period: string;
  place: string | null;
  incumbents: number;
  status: Generated<string>;
  snapshot_id: string | null;
  opened_at: string | null;
  closed_at: string | null;
  revision: Generated<number>;
  reopened_at: string | null;
  reopen_reason: string | null;
  cancelled_at: string | null;
  cancel_reason: string | null;
  chair_id: string | null;
};

type ConferenceDayTable = {
  body_id: string;
  conference_id: string;
  held_on: string;
};

type ConferencePaperTable = {
  body_id: string;
  id: string;
  conference_id: string;
  agenda_item_id: string | null;
  title: string;
  confidentiality: string;
  document_id: string | null;
  file_id: string | null;
  added_at: string;
  unit_id: string | null;
  due_on: string | null;
  version: Generated<number>;
  released_at: string | null;
  announced_version: Generated<number>;
  is_confidential: Generated<boolean>;
  revision: Generated<number>;
};

type ConveningTable = {
  body_id: string;
  conference_id: string;
  start_times: Generated<unknown>;
  answer_days: Generated<number>;
  number: string | null;
  authority: string | null;
  signer_title: string | null;
  signer_name: string | null;
  note: string | null;
  revision: Generated<number>;
  issued_on: string | null;
  current_sitting: number | null;
  check_in_key: string | null;
};

type CorrectionTable = {
  body_id: string;
  id: string;
  value_id: string;
  kind: string;
  vintage: string;
  proposed_value: string | null;
  no_figure_reason: string | null;
  reason: string;
  source: string | null;
  document_id: string | null;
  state: Generated<string>;
  proposed_by: string | null;
  proposed_at: string;
  answer: string | null;
  answered_by: string | null;
  answered_at: string | null;
  new_value_id: string | null;
};

type DeclaredRatingTable = {
  body_id: string;
  id: string;
  target_id: string;
  band: string;
  reason: string;
  declared_by: string | null;
  declared_at: string;
  withdrawn_by: string | null;
  withdrawn_at: string | null;
  withdraw_reason: string | null;
};

type DimensionTable = {
  body_id: string;
  id: string;
  code: string;
  name_vi: string;
  name_en: string | null;
  version: Generated<number>;
};

type DimensionMemberTable = {
  body_id: string;
  id: string;
  dimension_id: string;
  position: number;
  code: string;
  name_vi: string;
  name_en: string | null;
};

type DisbursementTable = {
  body_id: string;
  line_id: string;
  month: number;
  version: number;
  accepted: string;
  paid: string;
  advance: string;
  reason: string | null;
  document_id: string | null;
  reported_by: string | null;
  reported_at: string;
};

type DisbursementPublicationTable = {
  body_id: string;
  id: string;
  plan_id: string;
  month: number;
  summary: unknown;
  projects: unknown;
  published_by: string | null;
  published_at: string;
  reopened_by: string | null;
  reopened_at: string | null;
  reopen_reason: string | null;
};

type DisbursementScheduleTable = {
  body_id: string;
  plan_id: string;
  curve: unknown;
  due_day: number;
};

type DisbursementSeriesTable = {
  body_id: string;
  line_id: string;
  plan_id: string;
  versions: Generated<number[]>;
  accepted: Generated<unknown>;
  paid: Generated<unknown>;
  advance: Generated<unknown>;
  registered: Generated<unknown>;
};

type DisbursementStatementTable = {
  body_id: string;
  plan_id: string;
  month: number;
  issuer: string;
  document_id: string | null;
  totals: unknown;
};

type DiscussionGroupTable = {
  body_id: string;
  id: string;
  conference_id: string;
  name: string;
  place: string | null;
  revision: Generated<number>;
};

type DiscussionMemberTable = {
  body_id: string;
  attendance_id: string;
  group_id: string;
  duty: string | null;
};

type DismissedResultTable = {
  body_id: string;
  indicator_id: string;
  year: number;
  document_id: string;
  value: string;
};

type DocumentTable = {
  body_id: string;
  id: string;
  side: string;
  type: string;
  form: string;
  number: number | null;
  symbol: string | null;
  issuer_symbol: string | null;
  issuer: string | null;
  term_id: string | null;
  year: number | null;
  series: string;
  issued_on: string | null;
  title: string;
  confidentiality: Generated<string>;
  note: string | null;
  folded: string;
  revision: Generated<number>;
  created_by: string | null;
  created_at: string;
  updated_at: string;
};

type DocumentFigureTable = {
  body_id: string;
  id: string;
  document_id: string;
  subject_id: string;
  name: string;
  folded: string;
  value: string | null;
  value_min: string | null;
  value_max: string | null;
  unit: string | null;
  qualifier: string | null;
  approx: string | null;
  change: string | null;
  kind: string;
  period: string;
  price_basis: string | null;
  relations: Generated<unknown>;
  area: string;
  unit_id: string | null;
  place: string | null;
  start_at: number;
  end_at: number;
  quote: string;
  recorded_by: string | null;
  recorded_at: string;
  is_addition: Generated<boolean>;
  corrected_at: string | null;
  withdrawn_at: string | null;
  whole_id: string | null;
  counted_to: string | null;
  added_at: string | null;
};

type DocumentFileTable = {
  body_id: string;
  file_id: string;
  document_id: string;
  ordinal: number;
  format: string;
  text: Generated<string>;
  added_by: string | null;
  added_at: string;
  removed_at: string | null;
  replaced_at: string | null;
};

type DocumentReaderTable = {
  body_id: string;
  document_id: string;
  person_id: string;
};

type DocumentRelationTable = {
  body_id: string;
  id: string;
  from_id: string;
  to_id: string;
  kind: string;
  note: string | null;
};

type DueMoveTable = {
  body_id: string;
  id: string;
  period: string;
  unit_id: string | null;
  was_due_on: string;
  due_on: string;
  reason: string;
  moved_by: string | null;
  moved_at: string;
};

type EventTable = {
  body_id: string;
  seq: number;
  id: string;
  at: string;
  actor_id: string | null;
  actor_name: string;
  verb: string;
  object_type: string;
  object_id: string;
  data: Generated<unknown>;
  hash: string;
};

type EventHeadTable = {
  body_id: string;
  seq: number;
  hash: string;
};

type ExchangeLinkTable = {
  body_id: string;
  system: string;
  external_id: string;
  task_id: string;
  first_at: string;
  last_at: string;
};

type FieldEditTable = {
  body_id: string;
  record: string;
  field: string;
  former: unknown;
  edited_by: string | null;
  edited_at: string;
};

type FileTable = {
  body_id: string;
  id: string;
  name: string;
  content_type: string;
  size: number;
  sha256: string;
  content: Uint8Array | null;
  created_at: Generated<string>;
};

type FilePieceTable = {
  body_id: string;
  file_id: string;
  ordinal: number;
  content: Uint8Array;
  added_at: Generated<string>;
};

type FinancialPlanTable = {
  body_id: string;
  id: string;
  kind: string;
  first_year: number;
  version: Generated<number>;
  is_draft: Generated<boolean>;
  illustrative: Generated<boolean>;
  review: string | null;
  general_aim: string | null;
  specific_aims: string | null;
  measures: string | null;
};

type FinancialScenarioTable = {
  body_id: string;
  id: string;
  plan_id: string;
  name: string;
  driver: string;
  growth: string | null;
  shortfall: string;
};

type FinancialStepTable = {
  body_id: string;
  plan_id: string;
  step: string;
  done_on: string;
  document_id: string | null;
  note: string | null;
};

type FinancialValueTable = {
  body_id: string;
  plan_id: string;
  version: number;
  row_code: string;
  column_code: string;
  value: string | null;
  place: string | null;
};

type FinancialVersionTable = {
  body_id: string;
  plan_id: string;
  version: number;
  reason: string;
  document_id: string | null;
  file_name: string | null;
  created_by: string;
  created_at: string;
};

type FollowUpItemTable = {
  body_id: string;
  agenda_item_id: string;
};

type FormulaInputTable = {
  body_id: string;
  indicator_id: string;
  input_id: string;
};

type GradingMarkTable = {
  body_id: string;
  id: string;
  unit_id: string;
  period: string;
  kind: string;
  task_id: string | null;
  reason: string;
  marked_by: string | null;
  marked_at: string;
};

type GradingSchemeTable = {
  body_id: string;
  id: string;
  name: string;
  version: number;
  content: unknown;
  note: string | null;
  is_active: Generated<boolean>;
  created_by: string | null;
  created_at: string;
};

type GradingSheetTable = {
  body_id: string;
  id: string;
  unit_id: string;
  period: string;
  general_points: string | null;
  general_reason: string | null;
  general_by: string | null;
  general_at: string | null;
  self_grade: string | null;
  self_reason: string | null;
  self_by: string | null;
  self_at: string | null;
  decided_grade: string | null;
  decided_reason: string | null;
  decided_by: string | null;
  decided_at: string | null;
  frozen: unknown;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
};

type HallTable = {
  body_id: string;
  conference_id: string;
  screen: Generated<string>;
  speech_minutes: number | null;
  in_closed_part: Generated<boolean>;
  break_started_at: string | null;
  break_ends_at: string | null;
  last_step_at: string | null;
};

type ImportMappingTable = {
  body_id: string;
  unit_id: string;
  signature: string;
  mapping: unknown;
  saved_by: string | null;
  saved_at: string;
};

type IndicatorTable = {
  body_id: string;
  id: string;
  code: string;
  name_vi: string;
  name_en: string | null;
  definition: string | null;
  unit: string;
  decimals: Generated<number>;
  direction: string;
  price_basis: Generated<string>;
  method: string;
  area: string;
  frequency: string;
  owner_unit_id: string | null;
  growth_of_id: string | null;
  synonyms: Generated<string[]>;
  folded: string;
  version: Generated<number>;
  created_at: Generated<string>;
  unit_aggregation: Generated<string>;
  ratio_scale: Generated<number>;
  weight_indicator_id: string | null;
  numerator_indicator_id: string | null;
  denominator_indicator_id: string | null;
  formula: unknown;
  formula_text: string | null;
  time_aggregation: Generated<string>;
  data_source: string | null;
  due_calendar: string | null;
  due_working_days: number | null;
  due_unit_kinds: Generated<string[]>;
  part_of_id: string | null;
  member_id: string | null;
  feed: string | null;
};

type IndicatorBreakdownTable = {
  body_id: string;
  indicator_id: string;
  dimension_id: string;
  severity: string;
  tolerance: Generated<string>;
};

type IndicatorMakingPastTable = {
  body_id: string;
  indicator_id: string;
  unit_aggregation: string;
  time_aggregation: string;
  ratio_scale: number;
  weight_indicator_id: string | null;
  numerator_indicator_id: string | null;
  denominator_indicator_id: string | null;
  formula: unknown;
  known_until: string;
};

type IndicatorRuleTable = {
  body_id: string;
  id: string;
  indicator_id: string;
  position: number;
  kind: string;
  severity: string;
  low: string | null;
  high: string | null;
  against: string | null;
  operator: string | null;
  formula: unknown;
  formula_text: string | null;
};

type IndicatorValueTable = {
  body_id: string;
  id: string;
  indicator_id: string;
  unit_id: string;
  period: string;
  kind: string;
  vintage: string;
  value: string | null;
  no_figure_reason: string | null;
  numerator: string | null;
  denominator: string | null;
  stated: Generated<unknown>;
  note: string | null;
  reason: string | null;
  illustrative: Generated<boolean>;
  source_document_id: string | null;
  source_start: number | null;
  source_end: number | null;
  source_text: string | null;
  version: number;
  reported_by: string | null;
  reported_at: string;
  superseded_at: string | null;
  warnings: unknown;
  source_page: string | null;
};

type IndicatorWithFiguresTable = {
  body_id: string;
  indicator_id: string;
};

type InvitationTable = {
  body_id: string;
  id: string;
  person_id: string;
  purpose: string;
  token_hash: string;
  created_by: string | null;
  created_at: Generated<string>;
  expires_at: string;
  used_at: string | null;
};

type ItemStageTable = {
  body_id: string;
  id: string;
  agenda_item_id: string;
  stage: string;
  started_at: string;
  ended_at: string | null;
  break_seconds: Generated<number>;
};

type LearnedNameTable = {
  body_id: string;
  folded: string;
  indicator_id: string;
  uses: Generated<number>;
  last_used_at: string;
};

type MailTable = {
  body_id: string;
  id: string;
  recipient: string;
  subject: string;
  text: string;
  created_at: Generated<string>;
  sent_at: string | null;
  attempts: Generated<number>;
  last_error: string | null;
  attachment_id: string | null;
};

type MailAttachmentTable = {
  body_id: string;
  id: string;
  file_name: string;
  content: Uint8Array;
};

type MinutesEditTable = {
  body_id: string;
  conference_id: string;
  key: string;
  text: string | null;
  composed: string;
  revision: number;
};

type MinutesSubmissionTable = {
  body_id: string;
  id: string;
  conference_id: string;
  kind: string;
  content: unknown;
  text_hash: string;
  correction: string | null;
  secretary_id: string;
  secretary_name: string;
  submitted_at: string;
  state: Generated<string>;
  decided_by: string | null;
  decider_name: string | null;
  decided_at: string | null;
  remarks: string | null;
  document_id: string | null;
};

type MotionTable = {
  body_id: string;
  id: string;
  agenda_item_id: string;
  text: string;
  eligible: number;
  votes_for: number;
  votes_against: number;
  abstained: number;
  recorded_at: string;
  recorded_by: string | null;
  withdrawn_at: string | null;
  withdraw_reason: string | null;
  majority: Generated<string>;
  majority_of: Generated<string>;
  present: number | null;
  is_amendment: Generated<boolean>;
};

type NoticeTable = {
  body_id: string;
  id: string;
  person_id: string;
  kind: string;
  key: string;
  object_type: string;
  object_id: string;
  title_vi: string;
  title_en: string;
  link: string;
  due_on: string | null;
  urgent: Generated<boolean>;
  made_at: string;
  read_at: string | null;
  done_at: string | null;
  mailed_at: string | null;
  line_key: string | null;
  line_vi: string | null;
  line_en: string | null;
  line_link: string | null;
  detail_vi: string | null;
};

type NoticeMailTable = {
  body_id: string;
  person_id: string;
  muted_kinds: Generated<string[]>;
  digest_on: string | null;
  urgent_on: string | null;
  urgent_count: Generated<number>;
};

type ObstacleTable = {
  body_id: string;
  id: string;
  project_id: string;
  cause: string;
  text: string;
  since_on: string;
  task_id: string | null;
  closed_on: string | null;
  closing_note: string | null;
  illustrative: Generated<boolean>;
  raised_by: string | null;
  raised_at: string;
};

type OfficeTemplateTable = {
  body_id: string;
  profile: string;
  version: number;
  file_id: string;
  uploaded_by: string | null;
  uploaded_at: string;
  withdrawn_at: string | null;
};

type OpenDataSettingsTable = {
  body_id: string;
  project_prefix: string | null;
  license_url: string | null;
};

type OpinionTable = {
  body_id: string;
  id: string;
  agenda_item_id: string;
  kind: string;
  attendance_id: string | null;
  speaker: string;
  speaker_title: string | null;
  by_author: Generated<boolean>;
  group_id: string | null;
  speech_id: string | null;
  topic: string | null;
  text: string;
  recorded_at: string;
  revision: Generated<number>;
};

type OrgUnitTable = {
  body_id: string;
  id: string;
  code: string;
  name: string;
  short_name: string | null;
  kind: string;
  parent_id: string | null;
  valid_from: Generated<string>;
  valid_to: string | null;
  head_person_id: string | null;
};

type PaperNoteTable = {
  body_id: string;
  person_id: string;
  id: string;
  paper_id: string;
  file_id: string | null;
  page: number | null;
  start: number | null;
  quote: string | null;
  prefix: string | null;
  text: string | null;
  written_at: string;
};

type PaperOpeningTable = {
  body_id: string;
  id: string;
  paper_id: string;
  version: number;
  person_id: string;
  opened_at: string;
};

type PaperReaderTable = {
  body_id: string;
  paper_id: string;
  person_id: string;
};

type PaperReceiptTable = {
  body_id: string;
  paper_id: string;
  person_id: string;
  version: number;
  is_finished: boolean;
  recorded_at: string;
};

type PaperVersionTable = {
  body_id: string;
  paper_id: string;
  no: number;
  file_id: string;
  text: string | null;
  changes: string | null;
  state: string;
  remark: string | null;
  was_released: Generated<boolean>;
  submitted_by: string | null;
  submitted_at: string;
};

type PersonTable = {
  body_id: string;
  id: string;
  user_id: string | null;
  name: string;
  email: string;
  title: string | null;
  is_active: Generated<boolean>;
  created_at: Generated<string>;
};

type PersonWithFiguresTable = {
  body_id: string;
  person_id: string;
};

type PlanPathTable = {
  body_id: string;
  indicator_id: string;
  unit_id: string;
  year: number;
  month: number;
  value: string;
};

type PollTable = {
  body_id: string;
  id: string;
  conference_id: string;
  agenda_item_id: string;
  kind: string;
  method: string;
  status: Generated<string>;
  text: string;
  majority: string;
  majority_of: string;
  basis: string | null;
  amends_id: string | null;
  seats: number | null;
  candidates: unknown;
  public_key: string | null;
  present: number | null;
  electronic_tally: unknown;
  manual_tally: unknown;
  board: Generated<unknown>;
  paper_record: string | null;
  motion_id: string | null;
  opened_at: string | null;
  closed_at: string | null;
  cancelled_at: string | null;
  cancel_reason: string | null;
  revision: Generated<number>;
};

type PollCorrectionTable = {
  body_id: string;
  id: string;
  poll_id: string;
  corrected_at: string;
  corrector_name: string;
  reason: string;
  voter_name: string | null;
  result_before: unknown;
};

type PollVoterTable = {
  body_id: string;
  poll_id: string;
  seat_id: string;
  person_id: string | null;
  name: string;
  channel: string;
  choice: string | null;
  request_hash: string | null;
};

type ProgrammeAdoptionTable = {
  body_id: string;
  id: string;
  year: number | null;
  term_id: string | null;
  conference_id: string;
  adopted_on: string;
};

type ProgrammeChangeTable = {
  body_id: string;
  id: string;
  adoption_id: string;
  content: string;
  kind: string;
  fields: unknown;
  reason: string;
  changed_at: string;
  author_name: string | null;
};

type ProgrammeFeedTable = {
  body_id: string;
  person_id: string;
  token_hash: string;
  made_at: string;
};

type ProgrammeItemTable = {
  body_id: string;
  id: string;
  year: number;
  no: number;
  content: string;
  lead_unit_id: string;
  review_unit_id: string | null;
  document_type: string | null;
  opinion_month: string | null;
  conference_month: string | null;
  basis: string | null;
  note: string | null;
  adopted_month: string | null;
  delay_reason: string | null;
  submitted_on: string | null;
  decided_on: string | null;
  dropped_for: string | null;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
  term_id: string | null;
  conference_id: string | null;
  agenda_item_id: string | null;
  proposal_key: string | null;
  delayed_on: string | null;
  carried_over: Generated<boolean>;
};

type ProjectTable = {
  body_id: string;
  id: string;
  code: string;
  name: string;
  folded: string;
  kind: string;
  investment_group: string | null;
  owner_unit_id: string;
  investor: string | null;
  document_id: string | null;
  total_cost: string | null;
  starts_on: string | null;
  ends_on: string | null;
  status: Generated<string>;
  place: string | null;
  note: string | null;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
  created_by: string | null;
  created_at: string;
  sector: string | null;
  field_class: string | null;
  decided_on: string | null;
  size: string | null;
  latitude: string | null;
  longitude: string | null;
  managed_by: string | null;
  national_criterion: string | null;
  is_group_computed: Generated<boolean>;
  is_public: Generated<boolean>;
  photo_file_id: string | null;
  photo_alt: string | null;
};

type ProjectChangeTable = {
  body_id: string;
  id: string;
  project_id: string;
  reason: string;
  changes: unknown;
  made_by: string | null;
  made_at: string;
};

type ProjectContributorTable = {
  body_id: string;
  project_id: string;
  unit_id: string;
};

type ProjectDecisionTable = {
  body_id: string;
  id: string;
  project_id: string;
  kind: string;
  decider: string;
  decided_on: string;
  symbol: string | null;
  document_id: string | null;
  amount: string | null;
  note: string | null;
};

type ProjectLinkTable = {
  body_id: string;
  id: string;
  project_id: string;
  target_id: string | null;
  document_id: string | null;
};

type ProjectMilestoneTable = {
  body_id: string;
  id: string;
  project_id: string;
  ordinal: number;
  name: string;
  planned_on: string;
  actual_on: string | null;
  note: string | null;
  forecast_on: string | null;
};

type ProjectNextDecisionTable = {
  body_id: string;
  project_id: string;
  subject: string;
  decider: string;
  due_on: string | null;
  options: unknown;
  document_id: string | null;
};

type ProjectSourceTable = {
  body_id: string;
  project_id: string;
  source: string;
  amount: string | null;
};

type PublishedFactTable = {
  body_id: string;
  fact_id: string;
  announcement_id: string;
  version: number;
};

type ReadingTable = {
  body_id: string;
  id: string;
  file_id: string;
  file_name: string;
  format: string;
  text: string;
  facts: unknown;
  notes: Generated<unknown>;
  status: Generated<string>;
  revision: Generated<number>;
  document_id: string | null;
  result: unknown;
  started_by: string | null;
  started_at: string;
  updated_at: string;
};

type ReadingDecisionTable = {
  body_id: string;
  reading_id: string;
  fact_id: string;
  state: unknown;
  revision: number;
  changed_by: string | null;
  changed_at: string;
};

type ReadingPageTable = {
  body_id: string;
  reading_id: string;
  page: number;
  content: unknown;
  picture: Uint8Array | null;
  width: number | null;
  height: number | null;
  is_poor: boolean;
};

type ReadingScanTable = {
  body_id: string;
  reading_id: string;
  pages: number;
  state: Generated<string>;
  problem: unknown;
  claimed_until: string | null;
  sights: Generated<unknown>;
};

type RegulationTable = {
  body_id: string;
  id: string;
  title: string;
  document_id: string | null;
  effective_on: string;
  original: unknown;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
};

type RegulationAmendmentTable = {
  body_id: string;
  id: string;
  regulation_id: string;
  title: string;
  changes: unknown;
  worded_at: string;
  agenda_item_id: string | null;
  motion_id: string | null;
  document_id: string | null;
  effective_on: string | null;
  ordinal: number | null;
  revision: Generated<number>;
};

type ReportDueTable = {
  body_id: string;
  id: string;
  period: string;
  indicator_id: string;
  unit_id: string;
  due_on: string;
};

type ResolutionTable = {
  body_id: string;
  id: string;
  title: string;
  theme: string | null;
  period: string;
  status: Generated<string>;
  adopted_on: string | null;
  version: Generated<number>;
  amends_id: string | null;
  document_id: string | null;
  revision: Generated<number>;
  created_at: Generated<string>;
};

type ResolutionClauseTable = {
  body_id: string;
  id: string;
  resolution_id: string;
  ordinal: number;
  level: number;
  marker: string | null;
  title: string | null;
  text: string | null;
};

type ResolutionTargetTable = {
  body_id: string;
  resolution_id: string;
  target_id: string;
  ordinal: number;
};

type RoleGrantTable = {
  body_id: string;
  id: string;
  person_id: string;
  role: string;
  unit_id: string | null;
};

type RoundClosingTable = {
  body_id: string;
  period: string;
  reason: string;
  closed_by: string | null;
  closed_at: string;
};

type RuleInputTable = {
  body_id: string;
  rule_id: string;
  input_id: string;
};

type SchemaMigrationTable = {
  name: string;
  hash: string;
  applied_at: Generated<string>;
};

type SearchEntryTable = {
  body_id: string;
  kind: string;
  object_id: string;
  title: string;
  label: string | null;
  also: string | null;
  open_to: string;
  audience: Generated<string[]>;
  rank: number;
  name_key: string;
  words: string;
};

type SelfReviewTable = {
  body_id: string;
  id: string;
  conference_id: string;
  person_id: string | null;
  name: string;
  title: string | null;
  reason: string | null;
  text: Generated<string>;
  state: Generated<string>;
  conclusion: string | null;
  signer_name: string | null;
  signed_at: string | null;
  revision: Generated<number>;
};

type SelfReviewEntryTable = {
  body_id: string;
  id: string;
  review_id: string;
  kind: string;
  name: string;
  text: string | null;
  recorded_by: string;
  recorded_at: string;
};

type SignInAttemptTable = {
  email: string;
  failures: number;
  last_at: string;
  locked_until: string | null;
};

type SittingAttendanceTable = {
  body_id: string;
  attendance_id: string;
  sitting: number;
  state: string;
  reason: string | null;
  movements: unknown;
};

type SnapshotTable = {
  body_id: string;
  id: string;
  period: string;
  resolution_id: string | null;
  reason: string;
  taken_by: string | null;
  taken_at: string;
  content: string;
  hash: string;
  target_count: number;
};

type SnapshotFactTable = {
  body_id: string;
  id: string;
  snapshot_id: string;
  content: unknown;
};

type SpeechTable = {
  body_id: string;
  id: string;
  agenda_item_id: string;
  attendance_id: string | null;
  name: string;
  title: string | null;
  topic: string | null;
  limit_seconds: number | null;
  started_at: string | null;
  ended_at: string | null;
};

type SpentTokenTable = {
  body_id: string;
  poll_id: string;
  hash: string;
};

type SteeringConclusionTable = {
  body_id: string;
  id: string;
  meeting_id: string;
  text: string;
  task_id: string | null;
};

type SteeringGroupTable = {
  body_id: string;
  name: string;
  basis: string | null;
  illustrative: Generated<boolean>;
};

type SteeringMeetingTable = {
  body_id: string;
  id: string;
  title: string;
  held_on: string;
  starts_at: string | null;
  place: string | null;
  year: number;
  month: number;
  chair: string | null;
  attendance: string | null;
  assessment: string | null;
  figures: unknown;
  closed_at: string | null;
  illustrative: Generated<boolean>;
  revision: Generated<number>;
};

type SteeringMemberTable = {
  body_id: string;
  position: number;
  person_id: string | null;
  name: string;
  title: string | null;
  role: string;
  area: string | null;
};

type SubmissionTable = {
  body_id: string;
  id: string;
  unit_id: string;
  period: string;
  state: string;
  first_submitted_at: string | null;
  submitted_at: string | null;
  submitted_by: string | null;
  decided_at: string | null;
  decided_by: string | null;
  returns: Generated<number>;
  revision: Generated<number>;
};

type SubmissionRemarkTable = {
  body_id: string;
  step_id: string;
  indicator_id: string;
  unit_id: string;
  text: string;
};

type SubmissionReplyTable = {
  body_id: string;
  id: string;
  submission_id: string;
  indicator_id: string;
  unit_id: string;
  text: string;
  written_by: string | null;
  written_at: string;
};

type SubmissionStepTable = {
  body_id: string;
  id: string;
  submission_id: string;
  act: string;
  note: string | null;
  taken_by: string | null;
  taken_at: string;
};

type TargetTable = {
  body_id: string;
  id: string;
  indicator_id: string | null;
  title: string | null;
  unit_id: string;
  period: string;
  operator: string;
  method: string;
  params: Generated<unknown>;
  area: string;
  owner_unit_id: string | null;
  illustrative: Generated<boolean>;
  part_of_id: string | null;
  part_no: number | null;
  replaces_id: string | null;
  created_at: Generated<string>;
};

type TaskTable = {
  body_id: string;
  id: string;
  code: string;
  title: string;
  folded: string;
  parent_id: string | null;
  weight: Generated<string>;
  lead_unit_id: string;
  lead_person_id: string | null;
  deadline: string | null;
  urgent: Generated<boolean>;
  product: string | null;
  responsibility: string | null;
  authority: string | null;
  source: string | null;
  document_id: string | null;
  task_group_id: string | null;
  confidential: Generated<boolean>;
  illustrative: Generated<boolean>;
  state: Generated<string>;
  percent: Generated<number>;
  submitted_on: string | null;
  asked_deadline: string | null;
  extensions: Generated<number>;
  assigned_by: string | null;
  assigned_at: string;
  revision: Generated<number>;
  decided_on: string | null;
  entry_due: string | null;
  origin: string | null;
  series_id: string | null;
  occurrence: number | null;
  recurs: string | null;
  recurs_every: number | null;
  recurs_from: string | null;
  recurs_until: string | null;
  from_lead: Generated<boolean>;
};

type TaskBulkTable = {
  body_id: string;
  id: string;
  before: unknown;
  made_by: string | null;
  made_at: string;
  undone_at: string | null;
};

type TaskContributorTable = {
  body_id: string;
  task_id: string;
  unit_id: string;
};

type TaskFeedTable = {
  body_id: string;
  person_id: string;
  token_hash: string;
  made_at: string;
};

type TaskFileTable = {
  body_id: string;
  task_id: string;
  file_id: string;
  added_by: string | null;
  added_at: string;
};

type TaskGroupTable = {
  body_id: string;
  id: string;
  resolution_id: string;
  no: number;
  title: string;
  text: string | null;
};

type TaskImportPartTable = {
  body_id: string;
  id: string;
  imported_by: string | null;
  tasks: Uint8Array;
};

type TaskLinkTable = {
  body_id: string;
  id: string;
  task_id: string;
  target_id: string | null;
  indicator_id: string | null;
  document_id: string | null;
  agenda_item_id: string | null;
  project_id: string | null;
};

type TaskReaderTable = {
  body_id: string;
  task_id: string;
  person_id: string;
};

type TaskSettingsTable = {
  body_id: string;
  required: string[];
  warned: string[];
  urgent_days: number;
  single_days: number;
  many_days: number;
  many_from: number;
};

type TaskStepTable = {
  body_id: string;
  id: string;
  task_id: string;
  act: string;
  note: string | null;
  percent: number | null;
  difficulties: string | null;
  proposals: string | null;
  deadline: string | null;
  taken_by: string | null;
  taken_at: string;
};

type TermTable = {
  body_id: string;
  id: string;
  issuer_symbol: string;
  name: string;
  starts_on: string;
  ends_on: string | null;
};

type UnitChangeTable = {
  body_id: string;
  id: string;
  changed_on: string;
  kind: string;
  legal_document: string;
  old_name: string | null;
  new_name: string | null;
};

type UnitChangePartTable = {
  body_id: string;
  change_id: string;
  from_unit_id: string;
  to_unit_id: string;
  weight: Generated<string>;
};

type UnitHierarchyTable = {
  body_id: string;
  id: string;
  code: string;
  name_vi: string;
  name_en: string | null;
};

type UnitParentPastTable = {
  body_id: string;
  unit_id: string;
  parent_id: string | null;
  known_until: string;
};

type UnitPlaceTable = {
  body_id: string;
  id: string;
  hierarchy_id: string;
  unit_id: string;
  parent_id: string | null;
  valid_from: Generated<string>;
  valid_to: string | null;
  recorded_at: Generated<string>;
};

type UnitPlacePastTable = {
  body_id: string;
  hierarchy_id: string;
  unit_id: string;
  parent_id: string | null;
  valid_from: string;
  valid_to: string | null;
  recorded_at: string;
  known_until: string;
  id: string;
};

type UnitPlanTable = {
  body_id: string;
  id: string;
  indicator_id: string;
  unit_id: string;
  period: string;
  name: string;
  value: string | null;
  operator: string;
  method: string;
  base: string | null;
  note: string | null;
  illustrative: Generated<boolean>;
  document_id: string | null;
  version: number;
  assigned_by: string | null;
  assigned_at: string;
  superseded_at: string | null;
};

type UnitReportTable = {
  body_id: string;
  period: string;
  unit_id: string;
  due_on: string;
  last_due_on: string;
  figures: number;
};

type UnitTotalTable = {
  body_id: string;
  indicator_id: string;
  unit_id: string;
  period: string;
  total: string | null;
  numerator: string | null;
  denominator: string | null;
  unit_count: number;
  hierarchy_id: Generated<string>;
  how: Generated<string>;
  reason: string | null;
  latest_at: string | null;
  latest_unit: string | null;
};

type UnitWithFiguresTable = {
  body_id: string;
  unit_id: string;
};

type UsedCodeTable = {
  user_id: string;
  code: string;
  used_at: Generated<string>;
};

type ValueFileTable = {
  body_id: string;
  value_id: string;
  file_id: string;
};

type ValueLockTable = {
  body_id: string;
  indicator_id: string;
  unit_id: string;
  period: string;
  submission_id: string;
  is_accepted: boolean;
};

type WebhookTable = {
  body_id: string;
  id: string;
  name: string;
  url: string;
  kinds: string[];
  secret: string;
  is_active: Generated<boolean>;
  seen_seq: number;
  created_by: string | null;
  created_at: string;
  former_secret: string | null;
  former_until: string | null;
};

type WebhookDeliveryTable = {
  body_id: string;
  id: string;
  webhook_id: string;
  event_kind: string;
  payload: string;
  state: Generated<string>;
  attempts: Generated<number>;
  next_at: string;
  status: number | null;
  last_error: string | null;
  made_at: string;
  delivered_at: string | null;
};
