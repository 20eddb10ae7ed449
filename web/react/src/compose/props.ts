/** The replaceable components for writing a message. */
export interface ComposeComponents {}
