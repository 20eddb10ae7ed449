/** The replaceable components for people and groups. */
export interface PeopleComponents {}
