/** The replaceable components for calls and live rooms. */
export interface CallsComponents {}
