package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/quorate/quorate/e2e/sim/overlay"
)

// simBinary is a compiled simulator.
type simBinary struct {
	binary     string
	replayable bool
}

// simulator is the simulator's import path.
const simulator = "github.com/quorate/quorate/e2e/sim"

// build builds the simulator into dir.
func build(ctx context.Context, dir string, o *options, stderr io.Writer) (*simBinary, error) {
	if o.binary != "" {
		return &simBinary{binary: o.binary, replayable: true}, nil
	}
	b := &simBinary{binary: overlay.Binary(dir, simulator), replayable: true}
	switch err := overlay.BuildTests(ctx, dir, simulator); {
	case errors.Is(err, overlay.ErrNoFit):
		b.replayable = false
		_, _ = fmt.Fprintf(stderr, "not replayable: equal seeds will do unequal things.\n%v\n", err)
	case err != nil:
		return nil, err
	}
	return b, nil
}
