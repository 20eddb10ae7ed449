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

// cleanUpScratch removes a scratch directory. If the work in it failed and was not canceled, the directory is kept for
// its logs. It returns the work's error, joined with any error of the removal.
func cleanUpScratch(ctx context.Context, dir string, err error) error {
	if err != nil && ctx.Err() == nil {
		return err
	}
	return errors.Join(err, os.RemoveAll(dir))
}
