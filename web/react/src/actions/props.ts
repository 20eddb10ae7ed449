/** The replaceable components for actions on messages. */
export interface ActionsComponents {}
