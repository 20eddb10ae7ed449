package thumbnail

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
)

// maxHead is how far into a JPEG its orientation is looked for.
const maxHead = 128 << 10

// MeasureUpright is [Measure] with the sides as a viewer shows them, after the EXIF orientation.
func MeasureUpright(from io.Reader) (Picture, error) {
	buffered := bufio.NewReaderSize(from, maxHead)
	head, _ := buffered.Peek(maxHead) // the file may be shorter
	sideways := orientation(head) >= 5
	p, err := Measure(buffered)
	if sideways {
		p.Width, p.Height = p.Height, p.Width
	}
	return p, err
}

// orientation returns how a camera has held the picture of a JPEG: 1 to 8, as EXIF
// counts. What says nothing, or is no JPEG, is upright.
func orientation(file []byte) int {
	head := file[:min(len(file), maxHead)]
	if !bytes.HasPrefix(head, []byte{0xff, 0xd8}) {
		return 1
	}
	// Segments: | 0xff | kind | length with itself, 2 | … |
	for b := head[2:]; len(b) >= 4 && b[0] == 0xff && b[1] != 0xda; {
		length := int(binary.BigEndian.Uint16(b[2:]))
		if length < 2 || len(b) < 2+length {
			return 1
		}
		if exif, ok := bytes.CutPrefix(b[4:2+length], []byte("Exif\x00\x00")); ok && b[1] == 0xe1 {
			return orientationOf(exif)
		}
		b = b[2+length:]
	}
	return 1
}

// orientationOf looks into the first directory of a TIFF.
func orientationOf(tiff []byte) int {
	const entry, tag, short = 12, 0x0112, 3
	var order binary.ByteOrder = binary.BigEndian
	if len(tiff) < 8 {
		return 1
	}
	if tiff[0] == 'I' {
		order = binary.LittleEndian
	}
	at := int64(order.Uint32(tiff[4:]))
	if at+2 > int64(len(tiff)) {
		return 1
	}
	for entries := tiff[at+2:]; len(entries) >= entry; entries = entries[entry:] {
		if order.Uint16(entries) == tag && order.Uint16(entries[2:]) == short {
			if turned := int(order.Uint16(entries[8:])); turned >= 1 && turned <= 8 {
				return turned
			}
			return 1
		}
	}
	return 1
}
