/** The replaceable components for photos and other media. */
export interface MediaComponents {}
