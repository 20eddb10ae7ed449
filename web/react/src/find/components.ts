// The defaults of the replaceable components for finding chats, threads and topics.
export {};
