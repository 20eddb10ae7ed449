//go:build !linux

package raftlog

import "errors"

// setDirect is for Linux alone.
func setDirect(uintptr, bool) error { return errors.ErrUnsupported }
