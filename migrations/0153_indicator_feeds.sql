-- Indicators whose figures are computed from other records of the product instead of being typed.

-- Names what is computed, such as 'investment.paid'.
alter table indicator add column feed text;
create unique index indicator_by_feed on indicator (body_id, feed) where feed is not null;

-- Set on computed versions only: the page below /app that shows the records behind the figure.
alter table indicator_value add column source_page text;
