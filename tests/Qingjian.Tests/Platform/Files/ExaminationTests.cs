using ImageMagick;
using Qingjian.Platform.Files;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Files;

public sealed class ExaminationTests
{
    private static readonly DateTimeOffset Taken = BeijingTime.InstantOf(new DateTime(2026, 3, 12, 9, 15, 30));

    public static TheoryData<string, string, string> Played =>
        new()
        {
            { "h264.mp4", "video/mp4", "H.264" },
            { "hevc.mov", "video/quicktime", "HEVC" },
            { "fragments.mp4", "video/mp4", "H.264" },
            { "camcorder.mts", "video/mp2t", "H.264" },
            { "hevc-stream.m2ts", "video/mp2t", "HEVC" },
            { "h264.avi", "video/x-msvideo", "H.264" },
            { "h264.mkv", "video/x-matroska", "H.264" },
            { "live.webm", "video/webm", "VP8" },
            { "tone.ogg", "audio/ogg", "Opus" },
            { "tone.m4a", "audio/mp4", "AAC" },
            { "tone.aac", "audio/aac", "AAC" },
            { "tone.mp3", "audio/mpeg", "MP3" },
            { "tone.wav", "audio/wav", "PCM" },
            { "silence.amr", "audio/amr", "AMR" },
        };

    [Theory, MemberData(nameof(Played))]
    public void A_film_or_sound_says_codec_and_length_and_is_refused_when_its_end_is_missing(string name, string type, string codec)
    {
        var bytes = SomeMedia.Named(name);
        FileKinds.DetectType(bytes, name).ShouldBe(type);
        var facts = Facts(bytes, name);
        facts.Codec.ShouldBe(codec);
        facts.Length!.Value.TotalSeconds.ShouldBe(2, 0.15);
        Refused(bytes[..^5], name).ShouldBe("file-cut");
        Refused(bytes[..((bytes.Length * 2 / 3) + 1)], name).ShouldBe("file-cut");
    }

    [Theory]
    [InlineData("h264.mp4", true, null)]
    [InlineData("hevc.mov", true, "Apple iPhone 15")]
    [InlineData("drone.mov", true, "DJI FC3582")]
    [InlineData("android.mp4", false, null)]
    [InlineData("camcorder.mts", false, null)]
    [InlineData("h264.avi", false, null)]
    [InlineData("h264.mkv", false, null)]
    public void A_film_says_when_it_began_where_and_on_what(string name, bool placed, string? device)
    {
        var facts = Facts(SomeMedia.Named(name), name);
        (facts.MadeAt, facts.Device).ShouldBe((Taken, device));
        (facts.Longitude ?? 0).ShouldBe(placed ? 109.94 : 0, 0.0001);
        (facts.Latitude ?? 0).ShouldBe(placed ? 33.87 : 0, 0.0001);
    }

    [Fact]
    public void What_a_film_does_not_say_is_not_made_up() =>
        (Facts(SomeMedia.Named("fragments.mp4"), "a.mp4") with { Length = null }).ShouldBe(MediaFacts.None with { Codec = "H.264", Width = 64, Height = 48 });

    [Fact]
    public void A_recording_that_was_never_closed_has_no_index_and_a_tail_of_the_recorder_does_no_harm()
    {
        var film = SomeMedia.Named("h264.mp4");
        Refused(film[..(film.AsSpan().IndexOf("moov"u8) - 4)], "a.mp4").ShouldBe("file-no-index");
        Facts([.. film, .. "DSJ-A7 000123 end of file"u8], "a.mp4").Codec.ShouldBe("H.264");
        film.AsSpan()[(film.AsSpan().IndexOf("mdat"u8) + 4)..(film.AsSpan().IndexOf("moov"u8) - 4)].Clear();
        Refused(film, "a.mp4").ShouldBe("file-damaged");
    }

    [Theory, MemberData(nameof(Played))]
    public void A_changed_byte_gives_facts_or_a_sentence_and_never_an_exception(string name, string type, string codec)
    {
        var bytes = SomeMedia.Named(name);
        var random = new Random(codec.Length);
        for (var round = 0; round < 300; round++)
        {
            var changed = bytes.ToArray();
            changed[random.Next(changed.Length)] = (byte)(round % 2 == 0 ? 255 : random.Next(256));
            Should.NotThrow(() => Examination.Examine(new MemoryStream(changed), type));
        }
    }

    [Theory]
    [InlineData("photo.heic", "HEIC")]
    [InlineData("photo.png", "PNG")]
    [InlineData("photo.webp", "WebP")]
    public void A_picture_is_decoded_and_gets_a_JPEG_copy(string name, string codec)
    {
        var bytes = SomeMedia.Named(name);
        Facts(bytes, name).Codec.ShouldBe(codec);
        FileKinds.DetectType(MarkedCopies.Draw(new MemoryStream(bytes), FileKinds.DetectType(bytes, name)!, ["排放口"]), "").ShouldBe("image/jpeg");
        Refused(bytes[..^40], name).ShouldBeOneOf("file-cut", "file-damaged");
    }

    [Fact]
    public void Without_a_decoder_a_HEIC_says_only_its_kind_and_half_of_one_is_still_named()
    {
        var heic = SomeMedia.Named("photo.heic");
        Photo.ExamineUndecoded(new MemoryStream(heic), "image/heic").ShouldBe(MediaFacts.None with { Codec = "HEIC" });
        Should.Throw<UnopenableException>(() => Photo.ExamineUndecoded(new MemoryStream(heic[..^40]), "image/heic")).Refusal.Code.ShouldBe("file-cut");
    }

    [Fact]
    public void A_photo_says_time_place_and_camera_and_half_a_photo_is_named()
    {
        var photo = SomeMedia.Upright(400);
        var facts = Facts(photo, "a.jpg");
        (facts.Width, facts.Height, facts.MadeAt, facts.Device).ShouldBe((300, 400, Taken, "HUAWEI ALN-AL00"));
        facts.Longitude!.Value.ShouldBe(109.94, 0.0001);
        facts.Latitude!.Value.ShouldBe(33.87, 0.0001);
        Refused(photo[..^200], "a.jpg").ShouldBe("file-cut");
    }

    [Theory]
    [InlineData(MagickFormat.Jpeg)]
    [InlineData(MagickFormat.Pjpeg)]
    public void A_photo_may_lack_its_closing_mark_but_none_of_its_picture(MagickFormat format)
    {
        using var picture = new MagickImage(SomeMedia.Upright(64));
        picture.Strip();
        picture.AddNoise(NoiseType.Random);
        var photo = picture.ToByteArray(format);
        if (format == MagickFormat.Jpeg)
            foreach (var unclosed in new[] { photo[..^2], [.. photo[..^2], .. "\0\0notes of the camera"u8] })
                Facts(unclosed, "a.jpg").Codec.ShouldBe("JPEG");
        for (var length = 20; length < photo.Length - 3; length += 7)
            Refused(photo[..length], "a.jpg").ShouldBeOneOf("file-cut", "file-damaged");
    }

    [Fact]
    public void A_marked_copy_stands_upright_bears_no_metadata_and_has_its_words_below_the_picture()
    {
        using var copy = Marked(
            "拍摄时间：2026-03-12 09:15:30",
            "拍摄地点：" + string.Concat(Enumerable.Repeat("商州区污水处理厂总排口", 20)),
            "@100%[w] 'a' \\"
        );
        copy.Height.ShouldBe(1600u);
        copy.ProfileNames.ShouldBeEmpty();
        using var pixels = copy.GetPixels();
        pixels.GetPixel(600, 100).ToColor()!.R.ShouldBeGreaterThan((byte)200);
        pixels.GetPixel(600, 1100).ToColor()!.B.ShouldBeGreaterThan((byte)200);

        // A font without Chinese would draw the same box for both.
        using MagickImage one = Marked("商"),
            other = Marked("洛");
        one.Signature.ShouldNotBe(other.Signature);
    }

    [Fact]
    public void A_document_has_no_facts() => Facts(SomeMedia.Named("notice.ofd"), "notice.ofd").ShouldBe(MediaFacts.None);

    private static MagickImage Marked(params string[] lines) => new(MarkedCopies.Draw(new MemoryStream(SomeMedia.Upright()), "image/jpeg", lines));

    private static Outcome<MediaFacts> Examine(byte[] bytes, string name) => Examination.Examine(new MemoryStream(bytes), FileKinds.DetectType(bytes, name)!);

    private static MediaFacts Facts(byte[] bytes, string name)
    {
        Examine(bytes, name).Try(out var facts, out var why).ShouldBeTrue(why?.Code);
        return facts;
    }

    private static string Refused(byte[] bytes, string name) => Examine(bytes, name).Fault().ShouldNotBeNull().Code;
}
