// The defaults of the replaceable components for actions on messages.
export {};
