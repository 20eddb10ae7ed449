package main

import (
	"fmt"

	"github.com/quorate/quorate/wire"
)

// missingConversationError reports that a conversation does not exist, or no longer exists.
type missingConversationError struct {
	conversation string
	err          error
}

func (e *missingConversationError) Error() string {
	if wire.CodeOf(e.err) == wire.CodeGone {
		return fmt.Sprintf("conversation %q no longer exists: it was deleted or has expired (gone)", e.conversation)
	}
	return fmt.Sprintf("there is no conversation %q in this app (not_found)", e.conversation)
}

// Unwrap returns the node's original error.
func (e *missingConversationError) Unwrap() error { return e.err }

// conversationError wraps err with the action that failed, such as "send to". It returns a [missingConversationError]
// if the conversation does not exist.
func conversationError(doing, conversation string, err error) error {
	if code := wire.CodeOf(err); code == wire.CodeNotFound || code == wire.CodeGone {
		return &missingConversationError{conversation, err}
	}
	return fmt.Errorf("cannot %s %s: %w", doing, conversation, err)
}
