-- A file that a new version of its document has replaced. It stays, because withdrawn figures quote it.
alter table document_file add column replaced_at timestamptz;

update document_file file set replaced_at = later.updated_at
from reading earlier
  join reading later on later.body_id = earlier.body_id and later.document_id = earlier.document_id
    and later.result -> 'replaced' -> 'readingIds' @> to_jsonb(earlier.id)
where earlier.body_id = file.body_id and earlier.document_id = file.document_id and earlier.file_id = file.file_id
  and later.file_id <> file.file_id;
