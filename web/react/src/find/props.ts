/** The replaceable components for finding chats, threads and topics. */
export interface FindComponents {}
