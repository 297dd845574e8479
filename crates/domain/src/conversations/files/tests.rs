use std::sync::Arc;

use super::*;
use crate::conversations::message_input::{BodyError, MessageBody};
use crate::{Clock as _, ManualClock, SystemClock, Timestamp};
use FileKind::{Audio, Document, Photo, Video, Voice};

fn file(kind: FileKind) -> Attachment {
    Attachment { duration_ms: Some(41_600), ..Attachment::new(FileId::mint(&SystemClock), kind) }
}

fn files(kinds: &[FileKind]) -> Attachments {
    Attachments::parse(kinds.iter().copied().map(file).collect()).unwrap()
}

#[test]
fn label_precedes_message_text() {
    assert_eq!(files(&[]).with_label("Leak"), "Leak");
    assert_eq!(files(&[Photo]).with_label("Leak"), "(photo) Leak");
    assert_eq!(files(&[Voice]).with_label(""), "(voice 0:42)");
    assert_eq!(files(&[Document, Photo, Photo, Photo]).with_label(""), "(3 photos, PDF)");
    assert_eq!(files(&[Audio, Video, Video]).with_label(""), "(2 videos, audio)");
    let mut canceled = files(&[Video]);
    canceled[0].content = UploadState::Rejected;
    assert_eq!([canceled.with_label("Look"), canceled.with_label("")], ["Look", "(video)"]);
    assert_eq!(files(&[Photo]).with_localized_label("ES-mx", "¿Este?"), "(foto) ¿Este?");
}

#[test]
fn message_requires_text_or_up_to_ten_files() {
    assert_eq!(MessageBody::parse_with_files(" ", &files(&[])), Err(BodyError::Empty));
    assert_eq!(MessageBody::parse_with_files(" ", &files(&[Photo; 10])).unwrap().as_str(), "");
    assert_eq!(Attachments::parse([Photo; 11].map(file).into()), Err(TooManyFiles));
    assert_eq!(Attachments::parse(vec![file(Photo); 2]).unwrap().len(), 1);
}

#[test]
fn file_name_is_sanitized_and_ends_in_pdf() {
    for (input, expected) in [
        ("Quote 7.PDF", Some("Quote 7.pdf")),
        ("C:\\Users\\ada\\عرض.pdf", Some("عرض.pdf")),
        ("../../bill\r\nSet-Cookie: x\0", Some("bill Set-Cookie: x.pdf")),
        ("bill\u{202e}fdp.exe", Some("billfdp.exe.pdf")),
        (".pdf", None),
        (&"ü".repeat(300), Some(&*format!("{}.pdf", "ü".repeat(96)))),
    ] {
        let files =
            Attachments::parse(vec![Attachment { name: Some(input.to_owned()), ..file(Document) }]).unwrap();
        assert_eq!(files[0].name.as_deref(), expected);
        assert_eq!(Attachments::try_from(files.to_json()).unwrap(), files);
    }
}

#[test]
fn signed_url_is_scoped_to_file_and_variant_and_expires() {
    let clock = Arc::new(ManualClock::new(Timestamp::from_micros(1_800_000_000_000_000)));
    let stored = StoredFile {
        key: FileId::mint(&*clock),
        secret: vec![7; 32],
        media_type: "image/jpeg".to_owned(),
        bytes: 2,
        small_bytes: 1,
        width: None,
        height: None,
        duration_ms: None,
    };
    let photo = Attachment { content: UploadState::Stored(stored.clone()), ..file(Photo) };
    let signer = FileUrlSigner { chat_url: "https://chat.example".into(), clock: clock.clone() };
    let small = signer.view(&photo).small_url.unwrap();
    let grant = small.rsplit('/').next().unwrap();
    clock.advance(Duration::from_secs(3_599));
    assert_eq!(signer.view(&photo).small_url.unwrap(), small);
    clock.advance(Duration::from_secs(3_600));
    assert_eq!(Grant(grant).verify(&stored, clock.now()), Ok(FileVariant::Thumbnail));
    for forged in [grant.replace("small", "full"), grant.replace("-18", "-19"), "small".to_owned()] {
        assert_eq!(Grant(&forged).verify(&stored, clock.now()), Err(GrantError::InvalidSignature));
    }
    let other = StoredFile { secret: vec![8; 32], ..stored.clone() };
    assert_eq!(Grant(grant).verify(&other, clock.now()), Err(GrantError::InvalidSignature));
    clock.advance(Duration::from_secs(1));
    assert_eq!(Grant(grant).verify(&stored, clock.now()), Err(GrantError::Expired));
}
