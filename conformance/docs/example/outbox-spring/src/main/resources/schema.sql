create table if not exists outbox_job (
    id uuid primary key,
    arrival bigint generated always as identity,
    status varchar(10) not null,
    attempts int not null
);
