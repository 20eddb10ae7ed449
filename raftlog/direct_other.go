//go:build !linux

package raftlog

import "errors"

// setDirect is supported only on Linux.
func setDirect(uintptr, bool) error { return errors.ErrUnsupported }
