//! Identifies a file by its signature, without parsing it.

/// PDF readers look for the signature in the first kilobyte.
pub const HEAD_BYTES: usize = 1_028;

/// Every accepted format. None of them can run scripts in a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// JPEG, PNG, GIF, or WebP.
    Photo,
    /// An image that only some builds can decode, or none, with its media type.
    OtherImage(&'static str),
    /// Video or audio. A container that can hold either has two media types.
    Media {
        video: &'static str,
        audio: &'static str,
    },
    Pdf,
    VCard,
}

impl Format {
    pub const HEIC: Self = Self::OtherImage("image/heic");

    /// Whether it's MP4, or a relative with the same structure.
    pub fn is_mp4(self) -> bool {
        matches!(self, Self::Media { audio: "audio/mp4" | "audio/3gpp", .. })
    }

    /// `head` is the file's first [`HEAD_BYTES`].
    pub fn identify(head: &[u8]) -> Option<Self> {
        let head = &head[..head.len().min(HEAD_BYTES)];
        let has = |offset: usize, signature: &[u8]| {
            head.get(offset..).is_some_and(|rest| rest.starts_with(signature))
        };
        let starts = |signatures: &[&[u8]]| signatures.iter().any(|signature| has(0, signature));
        let is_riff = |kind: &[u8]| has(0, b"RIFF") && has(8, kind);
        let is_vcard = || {
            let without_bom = head.strip_prefix(b"\xef\xbb\xbf").unwrap_or(head);
            without_bom.trim_ascii_start().to_ascii_uppercase().starts_with(b"BEGIN:VCARD")
        };

        Some(match head {
            _ if starts(&[b"\xff\xd8\xff", b"\x89PNG\r\n\x1a\n", b"GIF87a", b"GIF89a"])
                || is_riff(b"WEBP") =>
            {
                Self::Photo
            }
            _ if starts(&[b"II*\0", b"MM\0*", b"II+\0", b"MM\0+"]) => Self::OtherImage("image/tiff"),
            [b'B', b'M', _, _, _, _, _, _, _, _, _, _, _, _, _, 0, 0, 0, ..] => Self::OtherImage("image/bmp"),
            [0, 0, _, length, b'f', b't', b'y', b'p', brands @ ..] => {
                from_brands(&brands[..brands.len().min(usize::from(length.saturating_sub(8)))])?
            }
            // Older QuickTime files have no brands. Limiting the box size rules out text.
            [0..8, ..] if [b"moov", b"mdat", b"wide", b"free", b"skip"].iter().any(|name| has(4, *name)) => {
                QUICKTIME
            }
            _ if has(0, b"\x1a\x45\xdf\xa3") && contains(&head[..head.len().min(64)], b"webm") => {
                Self::Media { video: "video/webm", audio: "audio/webm" }
            }
            _ if has(0, b"OggS\0") => Self::Media { video: "video/ogg", audio: "audio/ogg" },
            _ if is_riff(b"WAVE") => audio("audio/wav"),
            _ if starts(&[b"#!AMR\n", b"#!AMR-WB\n"]) => audio("audio/amr"),
            // An ID3 tag, or a Layer III frame of MPEG 1, 2, or 2.5.
            [b'I', b'D', b'3', 2..=4, ..] | [0xff, 0xfa | 0xfb | 0xf2 | 0xf3 | 0xe2 | 0xe3, ..] => {
                audio("audio/mpeg")
            }
            [0xff, 0xf0 | 0xf1 | 0xf8 | 0xf9, ..] => audio("audio/aac"),
            _ if is_vcard() => Self::VCard,
            _ if contains(head, b"%PDF-") => Self::Pdf,
            _ => return None,
        })
    }
}

const QUICKTIME: Format = Format::Media { video: "video/quicktime", audio: "audio/mp4" };

/// MP4 and its relatives start with a major brand, followed by compatible ones.
fn from_brands(brands: &[u8]) -> Option<Format> {
    Some(match brands.get(..4)? {
        b"avif" | b"avis" => Format::OtherImage("image/avif"),
        b"mif1" | b"mif2" | b"msf1" if contains(brands, b"avi") => Format::OtherImage("image/avif"),
        b"mif1" | b"mif2" | b"msf1" | [b'h', b'e', b'i' | b'v', _] => Format::HEIC,
        // Canon's raw photos.
        b"crx " => return None,
        b"M4A " | b"M4B " => audio("audio/mp4"),
        b"qt  " => QUICKTIME,
        [b'3', b'g', ..] => Format::Media { video: "video/3gpp", audio: "audio/3gpp" },
        _ => Format::Media { video: "video/mp4", audio: "audio/mp4" },
    })
}

const fn audio(media_type: &'static str) -> Format {
    Format::Media { video: media_type, audio: media_type }
}

fn contains(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_are_identified_by_signature() {
        let media_type = |head: &[u8]| match Format::identify(head) {
            Some(Format::OtherImage(media_type) | Format::Media { video: media_type, .. }) => {
                media_type.to_owned()
            }
            other => format!("{other:?}"),
        };
        for (head, expected) in [
            (&b"\0\0\0\x18ftypmp42\0\0\0\0isommp42"[..], "video/mp4"),
            (b"\0\0\0\x14ftypqt  \0\0\0\0qt  ", "video/quicktime"),
            (b"\0\0\0\x08wide\0\0\0\0mdat", "video/quicktime"),
            (b"\0\0\0\x10ftyp3gp4\0\0\0\0", "video/3gpp"),
            (b"\0\0\0\x10ftypM4A \0\0\0\0", "audio/mp4"),
            (b"\x1a\x45\xdf\xa3\x9f\x42\x82\x84webm", "video/webm"),
            (b"ID3\x04\0", "audio/mpeg"),
            (b"\xff\xf3\x40", "audio/mpeg"),
            (b"RIFF\0\0\0\0WAVEfmt ", "audio/wav"),
            (b"#!AMR\n", "audio/amr"),
            (b"\0\0\0\x18ftypheix\0\0\0\0mif1heix", "image/heic"),
            (b"\0\0\0\x18ftypmif1\0\0\0\0mif1avif", "image/avif"),
            (b"MM\0*", "image/tiff"),
            (b"RIFF\0\0\0\0WEBP", "Some(Photo)"),
            // A photo accepted as a PDF would keep its location.
            (b"\xff\xd8\xff\xe1%PDF-1.7", "Some(Photo)"),
            (b"\n%PDF-1.7", "Some(Pdf)"),
            (b"\xef\xbb\xbfbegin:vcard", "Some(VCard)"),
        ] {
            assert_eq!(media_type(head), expected, "{}", head.escape_ascii());
        }
    }

    #[test]
    fn pages_scripts_and_programs_are_refused() {
        let refused: [&[u8]; 9] = [
            b"",
            b"<!doctype html>",
            b"<svg xmlns=",
            b"\xff\xfe<\0h\0t\0m\0l\0",
            b"MZ\x90\0",
            b"\x7fELF",
            b"#!/bin/sh",
            b"Get free quotes",
            b"BMW repair estimate for Ada",
        ];
        for head in refused {
            assert_eq!(Format::identify(head), None, "{}", head.escape_ascii());
        }
    }
}
