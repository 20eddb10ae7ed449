// The defaults of the replaceable components for writing a message.
export {};
