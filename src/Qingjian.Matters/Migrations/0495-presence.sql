-- Whether the track of an officer agreed with the record of a visit. It holds no place, and outlasts the track.
CREATE TABLE matters_presence (
  inspection_id TEXT NOT NULL, person_id TEXT NOT NULL, name TEXT NOT NULL, title TEXT NOT NULL, division TEXT NOT NULL, enterprise_id TEXT, visited_on TEXT NOT NULL,
  there BOOLEAN, stretches INTEGER NOT NULL, PRIMARY KEY (inspection_id, person_id));
CREATE INDEX matters_presence_visited ON matters_presence (visited_on);
