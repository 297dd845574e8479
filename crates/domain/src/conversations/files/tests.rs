use std::sync::Arc;

use super::*;
use crate::conversations::body::{BodyError, MessageBody};
use crate::{Clock as _, ManualClock, SystemClock, Timestamp};
use FileKind::{Document, Photo, Voice};

fn file(kind: FileKind) -> Attachment {
    Attachment { duration_ms: Some(41_600), ..Attachment::new(FileId::mint(&SystemClock), kind) }
}

fn files(kinds: &[FileKind]) -> Attachments {
    Attachments::parse(kinds.iter().copied().map(file).collect()).unwrap()
}

#[test]
fn the_mark_stands_before_the_words() {
    assert_eq!(files(&[]).marked("Leak"), "Leak");
    assert_eq!(files(&[Photo]).marked("Leak"), "(photo) Leak");
    assert_eq!(files(&[Voice]).marked(""), "(voice 0:42)");
    assert_eq!(files(&[Document, Photo, Photo, Photo]).marked(""), "(3 photos, PDF)");
    assert_eq!(files(&[Photo]).marked_in("ES-mx", "¿Este?"), "(foto) ¿Este?");
}

#[test]
fn a_message_needs_words_or_files_and_has_ten_at_most() {
    assert_eq!(MessageBody::beside(" ", &files(&[])), Err(BodyError::Empty));
    assert_eq!(MessageBody::beside(" ", &files(&[Photo; 10])).unwrap().as_str(), "");
    assert_eq!(Attachments::parse([Photo; 11].map(file).into()), Err(TooManyFiles));
    assert_eq!(Attachments::parse(vec![file(Photo); 2]).unwrap().len(), 1);
}

#[test]
fn a_name_is_one_harmless_line_that_ends_in_pdf() {
    for (typed, kept) in [
        ("Quote 7.PDF", Some("Quote 7.pdf")),
        ("C:\\Users\\ada\\عرض.pdf", Some("عرض.pdf")),
        ("../../bill\r\nSet-Cookie: x\0", Some("bill Set-Cookie: x.pdf")),
        ("bill\u{202e}fdp.exe", Some("billfdp.exe.pdf")),
        (".pdf", None),
        (&"ü".repeat(300), Some(&*format!("{}.pdf", "ü".repeat(96)))),
    ] {
        let files =
            Attachments::parse(vec![Attachment { name: Some(typed.to_owned()), ..file(Document) }]).unwrap();
        assert_eq!(files[0].name.as_deref(), kept);
        assert_eq!(Attachments::try_from(files.to_json()).unwrap(), files);
    }
}

#[test]
fn an_address_opens_one_size_of_one_file_until_the_end_of_the_next_hour() {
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
    let photo = Attachment { content: Content::Here(stored.clone()), ..file(Photo) };
    let addresses = FileAddresses { chat_url: "https://chat.example".into(), clock: clock.clone() };
    let small = addresses.view(&photo).small_url.unwrap();
    let grant = small.rsplit('/').next().unwrap();
    clock.advance(Duration::from_secs(3_599));
    assert_eq!(addresses.view(&photo).small_url.unwrap(), small);
    clock.advance(Duration::from_secs(3_600));
    assert_eq!(Grant(grant).check(&stored, clock.now()), Ok(Size::Small));
    for forged in [grant.replace("small", "full"), grant.replace("-18", "-19"), "small".to_owned()] {
        assert_eq!(Grant(&forged).check(&stored, clock.now()), Err(GrantError::Forged));
    }
    let other = StoredFile { secret: vec![8; 32], ..stored.clone() };
    assert_eq!(Grant(grant).check(&other, clock.now()), Err(GrantError::Forged));
    clock.advance(Duration::from_secs(1));
    assert_eq!(Grant(grant).check(&stored, clock.now()), Err(GrantError::Expired));
}
