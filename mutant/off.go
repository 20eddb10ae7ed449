//go:build !mutants

package mutant

// On reports whether a bug is planted. In this build none is.
func On(Mutant) bool { return false }

// Chosen returns the planted bug, or None.
func Chosen() Mutant { return None }

// Pause lets time pass between two writes. In this build it does nothing.
func Pause() {}
