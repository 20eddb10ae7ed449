// The defaults of the replaceable components for calls and live rooms.
export {};
