package filestore

import (
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/mutant"
)

// CollectionTime returns the time by which files without a row are collected. Collection also waits
// while a restore is unfinished, because that stores files long before the rows that name them.
func CollectionTime(trusted clock.Trusted, restoring func() bool) clock.Trusted {
	return func() (time.Time, bool) {
		now, ok := trusted()
		return now, ok && (!restoring() || mutant.On(mutant.CollectInRestore))
	}
}
