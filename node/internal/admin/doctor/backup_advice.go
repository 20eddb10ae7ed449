package doctor

import (
	"slices"
	"strings"
)

// checkBackupEncryption warns once of each location that gets unencrypted backups.
func (e *examination) checkBackupEncryption() {
	var locations []string
	if s := e.status.BackupSchedule; s != nil && s.PassphraseFile == "" { // older nodes do not report it
		locations = append(locations, s.To)
	}
	for _, v := range e.vitals {
		if v != nil {
			locations = append(locations, v.PlainBackups...)
		}
	}
	slices.Sort(locations)
	for _, location := range slices.Compact(locations) {
		e.warn("backups", "", "the backups in "+location+" are not encrypted, and hold all messages and keys",
			`move them to a new location with "quorate backup schedule LOCATION --passphrase-file FILE", or with backup.passphrase_file in the node's configuration`)
	}
}

// backupAdvice says what to do about the error of a scheduled backup.
func backupAdvice(failure string) string {
	switch {
	case strings.Contains(failure, "permission denied"):
		return `give the location to the node's user: repeat "sudo quorate up" on that server, or use chown -R`
	case strings.Contains(failure, "nothing was pruned"):
		return `the backup itself was made, but old ones pile up: check the location with "quorate backup verify"`
	case strings.Contains(failure, "wrong passphrase"):
		return "put the location's current passphrase into the schedule's passphrase file on that node"
	default:
		return "it retries every minute"
	}
}
