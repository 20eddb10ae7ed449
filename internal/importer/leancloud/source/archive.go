package source

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
)

// ErrTorn is why an archive was not read to its end.
var ErrTorn = errors.New("the archive is damaged or incomplete: download or copy it again")

const (
	maxNesting = 4       // archives inside each other
	maxSpool   = 4 << 30 // bytes of a zip archive that must be copied to a temporary file

	tarHeader = 512
	tarMark   = 257 // where a header has its magic
	tarMagic  = "ustar"

	unpackIt = "unpack it, and name what was in it"
)

func isZip(start []byte) bool { return bytes.HasPrefix(start, []byte("PK\x03\x04")) }

// isTar tells whether a text begins as a tar archive does. Old ones have no magic, but a sum.
func isTar(start []byte) bool {
	if len(start) < tarHeader {
		return false
	}
	_, err := tar.NewReader(bytes.NewReader(start)).Next()
	return err == nil || string(start[tarMark:tarMark+len(tarMagic)]) == tarMagic
}

// isOtherArchive recognises bzip2, 7-Zip, RAR, xz and Zstandard.
func isOtherArchive(start []byte) bool {
	return slices.ContainsFunc([]string{"BZh", "7z\xbc\xaf", "Rar!", "\xfd7zXZ", "\x28\xb5\x2f\xfd"}, func(mark string) bool {
		return bytes.HasPrefix(start, []byte(mark))
	})
}

// isArchive goes by content, since downloads get all kinds of names. Office documents and
// programs are zip archives too, but hold no exports.
func isArchive(f *File) bool {
	documents := []string{".xlsx", ".xlsm", ".ods", ".numbers", ".docx", ".pptx", ".odt", ".pages", ".epub", ".jar", ".apk", ".ipa"}
	ending := strings.ToLower(path.Ext(f.location()))
	unfinished := f.Name != "" && (ending == partialEnding || ending == unverifiedEnding) // read only if a person names it
	if unfinished || slices.Contains(documents, ending) {
		return false
	}
	r, err := f.open()
	if err != nil {
		return false
	}
	start, _ := r.Peek(tarHeader)
	return isZip(start) || isTar(start) || isWaline(f, r)
}

// unpacker visits the files in one archive. Their names follow the archive's own.
type unpacker struct {
	*walker

	file  *File
	depth int
	seen  map[string]int // how often each name has come
}

// tornError is damage in the archive that is being read, as opposed to an error of a visitor.
type tornError struct{ error }

func (w *walker) unpack(f *File, depth int) error {
	if depth == maxNesting {
		w.skip(f.Name, true, fmt.Sprintf("it is an archive inside %d others: %s", maxNesting, unpackIt))
		return nil
	}
	r, err := f.open()
	if err != nil {
		return err
	}
	u := &unpacker{walker: w, file: f, depth: depth + 1, seen: map[string]int{}}
	switch start, _ := r.Peek(tarHeader); {
	case isZip(start):
		err = u.zip(r)
	case isTar(start):
		err = u.tar(r)
	default:
		err = u.waline(r)
	}
	torn, ok := errors.AsType[tornError](err)
	if !ok {
		return err
	}
	w.tornArchives = append(w.tornArchives, f.Name)
	switch {
	case errors.Is(torn.error, errExpansion):
		w.skip(f.Name, true, "it is not read to its end: "+errExpansion.Error())
	case f.Name == "":
		w.torn = errors.Join(w.torn, fmt.Errorf("%w (%w)", ErrTorn, torn.error))
	default:
		w.torn = errors.Join(w.torn, fmt.Errorf("%s: %w (%w)", f.Name, ErrTorn, torn.error))
	}
	return nil
}

func (u *unpacker) name(inner string) string {
	inner = strings.ReplaceAll(strings.ToValidUTF8(inner, "?"), `\`, "/") // as some Windows programs write it
	return path.Join(u.file.Name, strings.TrimPrefix(path.Clean("/"+inner), "/"))
}

// unique renames a member whose name has come before, since each needs its own entry.
func (u *unpacker) unique(name string) string {
	if u.seen[name]++; u.seen[name] > 1 {
		return path.Join(path.Dir(name), fmt.Sprintf("(%d)", u.seen[name]), path.Base(name))
	}
	return name
}

func (u *unpacker) member(inner string, info fs.FileInfo, r io.Reader) error {
	name := u.name(inner)
	dir := path.Dir(strings.TrimPrefix(name, u.file.Name))
	upload := isUploadDir(dir) && path.Base(path.Dir(dir)) != earlierDir
	if !upload {
		name = u.unique(name)
	}
	f := &File{Name: name, Size: info.Size(), modified: info.ModTime(), budget: u.file.budget, stored: counter{Reader: r}}
	return u.walker.file(f, upload, u.depth)
}

// link lists a member that has no content of its own.
func (u *unpacker) link(inner string) {
	data := hasDataExtension(inner) || isUploadDir(path.Dir(inner))
	u.skip(u.name(inner), data, "it is a link or a special file inside an archive: pack the file that it points to, or name that file too")
}

func (u *unpacker) tar(stream io.Reader) error {
	for r := tar.NewReader(stream); ; {
		h, err := r.Next()
		switch {
		case errors.Is(err, io.EOF):
			if _, err := io.Copy(io.Discard, stream); err != nil && u.file.gzipped && !isTrailer(err) {
				return tornError{err} // gzip has its checksum at the very end
			}
			return nil
		case err != nil:
			return tornError{err}
		case h.Typeflag == tar.TypeReg:
			if err := u.member(h.Name, h.FileInfo(), r); err != nil {
				return err
			}
		case h.Typeflag != tar.TypeDir && h.Typeflag != tar.TypeXGlobalHeader:
			u.link(h.Name)
		}
	}
}

func (u *unpacker) zip(stream io.Reader) error {
	f, size, err := u.seekable(stream)
	if _, torn := errors.AsType[tornError](err); torn {
		return err
	}
	if err != nil {
		u.skip(u.file.Name, true, fmt.Sprintf("%v: %s", err, unpackIt))
		return nil
	}
	defer func() { _ = f.Close() }() // only read
	r, err := zip.NewReader(f, size)
	if err != nil {
		return tornError{err}
	}
	for _, entry := range r.File {
		if err := u.zipMember(entry); err != nil {
			return err
		}
	}
	return nil
}

// seekable returns a zip archive as a file, since its index is at its end.
func (u *unpacker) seekable(stream io.Reader) (f *os.File, size int64, err error) {
	if l, ok := u.file.stored.Reader.(*late); ok && !u.file.gzipped {
		f, err = os.Open(l.name)
		return f, u.file.Size, err
	}
	if f, err = os.CreateTemp("", "quorate-import-"); err != nil {
		return nil, 0, fmt.Errorf("copy it to a temporary file: %w", err)
	}
	_ = os.Remove(f.Name()) // it lives until it is closed, and no crash leaves it behind
	size, err = io.Copy(f, io.LimitReader(stream, maxSpool+1))
	switch {
	case damaged(err):
		err = tornError{err}
	case err != nil:
		err = fmt.Errorf("copy it to a temporary file: %w", err)
	case size > maxSpool:
		err = fmt.Errorf("it is a zip archive of more than %d GiB inside another archive", maxSpool>>30)
	default:
		return f, size, nil
	}
	_ = f.Close() // its content is not needed
	return nil, 0, err
}

func (u *unpacker) zipMember(entry *zip.File) error {
	const encrypted = 1
	switch {
	case entry.Mode().IsDir(), strings.HasSuffix(entry.Name, `\`):
		return nil
	case !entry.Mode().IsRegular():
		u.link(entry.Name)
		return nil
	case entry.Flags&encrypted != 0:
		u.skip(u.name(entry.Name), true, "its archive needs a password: "+unpackIt)
		return nil
	case u.file.budget.left <= 0:
		return tornError{errExpansion}
	}
	r, err := entry.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		u.skip(u.name(entry.Name), true, "its archive uses a compression other than deflate: "+unpackIt)
		return nil
	}
	if err != nil {
		return tornError{err}
	}
	defer func() { _ = r.Close() }() // only read
	return u.member(entry.Name, entry.FileInfo(), u.file.budget.charge(r))
}
