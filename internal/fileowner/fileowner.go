// Package fileowner changes the owner of files that root creates, so that the user who runs the node can use them. It
// changes no owner unless the process runs as root, except that [Owner.Give] leaves that check to its caller.
//
// The node's user could plant symbolic links in the node's directories to make root change other files. So this package
// does not follow the links inside a directory that it is given. It does follow links in the path of that directory.
package fileowner

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// Owner is a user and a group.
type Owner struct{ UID, GID int }

func ownerOf(info fs.FileInfo) Owner {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return Owner{int(stat.Uid), int(stat.Gid)}
	}
	return Owner{}
}

// isPublic reports whether a directory is world-writable, like /tmp. The owner of such a directory need not be the
// node's user.
func isPublic(dir fs.FileInfo) bool { return dir.Mode()&0o002 != 0 }

// Of returns the owner of a directory, and whether this process is root and should chown new files to that owner.
func Of(dir string) (Owner, bool) {
	info, err := os.Stat(dir)
	if err != nil || os.Geteuid() != 0 || isPublic(info) {
		return Owner{}, false
	}
	return ownerOf(info), ownerOf(info).UID != 0
}

// Inherit chowns the new file at path to the owner of its directory. If root owns the directory, Inherit uses the owner
// of the file at target instead. The target is the file that the new file will replace, and must be in the same
// directory.
func Inherit(path, target string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	dir, err := os.OpenRoot(filepath.Dir(path))
	if err != nil {
		return err
	}
	defer func() { _ = dir.Close() }()
	info, err := dir.Stat(".")
	if err != nil || isPublic(info) {
		return err
	}
	owner := ownerOf(info)
	if old, err := dir.Lstat(filepath.Base(target)); err == nil && owner.UID == 0 {
		owner = ownerOf(old)
	}
	if owner.UID == 0 {
		return nil
	}
	err = dir.Lchown(filepath.Base(path), owner.UID, owner.GID)
	if errors.Is(err, fs.ErrPermission) || errors.Is(err, errors.ErrUnsupported) {
		return nil // the file system chooses the owners, as NFS does with root_squash
	}
	return err
}

// MkdirAll creates a private directory and its parents. Each new directory inherits the owner of its parent.
func MkdirAll(dir string) error {
	dir = filepath.Clean(dir)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir) {
		return os.MkdirAll(dir, 0o700)
	}
	if err := MkdirAll(filepath.Dir(dir)); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return Inherit(dir, dir)
}

// Give chowns a directory tree to o. It tolerates files that a running node deletes meanwhile.
func (o Owner) Give(dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	return fs.WalkDir(root.FS(), ".", func(path string, _ fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = root.Lstat(path)
		}
		if err == nil && ownerOf(info) != o {
			err = root.Lchown(path, o.UID, o.GID)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
}
