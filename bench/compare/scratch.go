package main

import (
	"context"
	"errors"
	"fmt"
	"os"
)

// scratch makes a new directory for the data and logs of clusters.
func scratch(parent, prefix string) (string, error) {
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return "", fmt.Errorf("make a directory: %w", err)
	}
	dir, err := os.MkdirTemp(parent, prefix)
	if err != nil {
		return "", fmt.Errorf("make a directory: %w", err)
	}
	return dir, nil
}

// leave removes such a directory, unless the work in it has failed: then its logs are
// worth keeping. It returns the work's error, and its own.
func leave(ctx context.Context, dir string, err error) error {
	if err != nil && ctx.Err() == nil {
		return err
	}
	return errors.Join(err, os.RemoveAll(dir))
}
