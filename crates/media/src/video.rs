//! Erases the metadata of MP4, QuickTime, and 3GP files in place, since that's where phones record the location.
//!
//! Each metadata box becomes a `free` box of the same size, so the media and its offsets are untouched. The rotation
//! is in the track header, and stays. So does a separate GPS track, such as a dashcam's.

use std::io::{self, Read, Seek, SeekFrom, Write};
use std::ops::Range;

/// Vendors each have their own key for the location, so these go whole. Free space may hold an earlier copy of them.
const METADATA_BOXES: [&[u8; 4]; 5] = [b"udta", b"meta", b"uuid", b"free", b"skip"];
/// The movie and its tracks can each have metadata.
const PARENT_BOXES: [&[u8; 4]; 2] = [b"moov", b"trak"];
/// A fragmented recording has a few boxes per second.
const BOXES_MAX: usize = 100_000;

const HEADER_BYTES: u64 = 8;

struct Mp4Box {
    name: [u8; 4],
    content: Range<u64>,
}

/// Fails with [`io::ErrorKind::InvalidData`] if the file has too many boxes to be a recording.
pub fn erase_video_metadata(file: &mut (impl Read + Write + Seek)) -> io::Result<()> {
    let whole_file = 0..file.seek(SeekFrom::End(0))?;
    let mut unread = vec![whole_file];

    for _ in 0..BOXES_MAX {
        let Some(range) = unread.pop() else { return Ok(()) };
        let Some(found) = read_box(file, range.clone())? else { continue };
        unread.push(found.content.end..range.end);

        if PARENT_BOXES.contains(&&found.name) {
            unread.push(found.content);
        } else if METADATA_BOXES.contains(&&found.name) {
            erase(file, range.start, found.content)?;
        }
    }
    Err(io::ErrorKind::InvalidData.into())
}

/// The first box in `range`, cut off at the range's end. `None` if what's there isn't a box.
fn read_box(file: &mut (impl Read + Seek), range: Range<u64>) -> io::Result<Option<Mp4Box>> {
    let available = range.end - range.start;
    if available < HEADER_BYTES {
        return Ok(None);
    }

    file.seek(SeekFrom::Start(range.start))?;
    let short_size = u32::from_be_bytes(read_array(file)?);
    let name = read_array(file)?;

    // ISO 14496-12 §4.2: a size of 0 means the rest of the file, and 1 means that a 64-bit size follows.
    let size = match short_size {
        0 => available,
        1 if available >= 2 * HEADER_BYTES => u64::from_be_bytes(read_array(file)?),
        size => size.into(),
    };

    let content = file.stream_position()?..range.start + size.min(available);
    Ok((content.start <= content.end).then_some(Mp4Box { name, content }))
}

fn read_array<const N: usize>(file: &mut impl Read) -> io::Result<[u8; N]> {
    let mut bytes = [0; N];
    file.read_exact(&mut bytes)?;
    Ok(bytes)
}

fn erase(file: &mut (impl Write + Seek), box_start: u64, content: Range<u64>) -> io::Result<()> {
    let name_offset = 4;
    file.seek(SeekFrom::Start(box_start + name_offset))?;
    file.write_all(b"free")?;

    file.seek(SeekFrom::Start(content.start))?;
    io::copy(&mut io::repeat(0).take(content.end - content.start), file).map(drop)
}
