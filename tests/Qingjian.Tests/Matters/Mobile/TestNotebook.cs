using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Matters.Mobile;

/// <summary>A notebook on a <see cref="TestPhone"/>.</summary>
internal sealed class TestNotebook
{
    private const int PartSize = 100;
    private readonly TestPhone phone;
    private readonly JsonElement job;
    private readonly byte[] key = RandomNumberGenerator.GetBytes(32);
    private readonly JsonElement form;
    private readonly DateTimeOffset begun;
    private readonly List<object> listed = [];

    public TestNotebook(TestPhone phone, JsonElement job, string form, bool writes, string? id = null)
    {
        Id = id ?? NewId.Make();
        (this.phone, this.job, this.form, Head, begun) = (phone, job, JsonElement.Parse(form), Id, phone.Clock.GetUtcNow());
        var (wrapped, seal) = (phone.Wrap(key), job.Text("orderSeal"));
        Cover = new()
        {
            ["phoneId"] = phone.Id,
            ["writes"] = writes,
            ["order"] = job.Text("order"),
            ["orderSeal"] = seal,
            ["key"] = wrapped,
            ["signature"] = phone.Sign($"{Id}\n{(writes ? "writes" : "assists")}\n{seal}\n{wrapped}"),
        };
        Add("arrival", new { form });
    }

    public string Id { get; }
    public string Path => $"/api/notebooks/{Id}";
    public JsonObject Cover { get; }
    public List<string> Notes { get; } = [];
    public Dictionary<string, byte[]> Files { get; } = [];
    public string Head { get; private set; }
    public string? SheetDigest { get; private set; }

    /// <summary>How wrong the phone knows its clock to be, and where it is.</summary>
    public long? Offset { get; set; } = 0;
    public double Longitude { get; set; } = 109.94;

    public static string Hash(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    /// <summary>A picture that opens, and that no other equals.</summary>
    public static byte[] Picture() =>
        [
            .. File.ReadAllBytes(System.IO.Path.Combine(HostFixture.Repository, "tests/Qingjian.Tests/Platform/Files/testdata/photo.png")),
            .. RandomNumberGenerator.GetBytes(8),
        ];

    public void Add(string kind, object said)
    {
        var at = phone.Clock.GetUtcNow();
        var note = JsonSerializer.SerializeToNode(
            new
            {
                n = Notes.Count + 1,
                prev = Head,
                at,
                clock = new { device = at, offset = Offset },
                fix = new
                {
                    longitude = Longitude,
                    latitude = 33.87,
                    accuracy = 8,
                    at,
                },
            }
        )!;
        note[kind] = JsonSerializer.SerializeToNode(said);
        Notes.Add(note.ToJsonString());
        Head = Hash(Encoding.UTF8.GetBytes(Notes[^1]));
    }

    public string Take(string medium, byte[] bytes, string? itemId = null)
    {
        var (fileId, sha256) = (NewId.Make(), Hash(bytes));
        Files[fileId] = bytes;
        Add(
            "exhibit",
            new
            {
                fileId,
                medium,
                name = "现场.png",
                size = bytes.Length,
                parts = Parts(fileId).Count,
                sha256,
                itemId,
                madeAt = phone.Clock.GetUtcNow(),
                whole = true,
            }
        );
        if (medium != "signature")
            listed.Add(
                new
                {
                    fileId,
                    sha256,
                    subject = "脱硝设施",
                    proves = "氨水泵停运",
                    place = "窑尾",
                }
            );
        return fileId;
    }

    /// <summary>The code that this phone shows to the other.</summary>
    public string Vouch(string about)
    {
        var text = $"QJ:V:{about}:{phone.PersonId}:{Id}:{Notes.Count}:{Files.Count}:{Head}:{phone.Id}";
        return $"{text}:{phone.Sign(text)}";
    }

    /// <summary>Answers everything and reads the text to its end.</summary>
    public void Read(Action<JsonObject>? change = null, string? colleague = null)
    {
        var content = JsonSerializer.SerializeToNode(MattersScene.FilledContent(begun, found: true))!.AsObject();
        content["answers"] = JsonSerializer.SerializeToNode(
            form.GetProperty("items")
                .EnumerateArray()
                .Select(item => new
                {
                    itemId = item.Text("id"),
                    answer = Plain(item),
                    note = "",
                })
        );
        (content["withdrawalOfferedAt"], content["siteContactIdentity"]) = (begun.AddMinutes(3), "11010519491231002X");
        string[] parts = ["production", "permits", "treatment", "violation", "sampling", "measures"];
        var paragraphs = parts.Select(part => content[part]!.GetValue<string>()).ToList();
        change?.Invoke(content);
        var text = JsonSerializer.Serialize(
            new
            {
                notebookId = Id,
                startedAt = begun,
                endedAt = phone.Clock.GetUtcNow(),
                content,
                exhibits = listed,
                colleague,
                head = new[] { new[] { new { label = "身份证件", value = "11010519491231002X" } } },
                parts = new[] { new { title = "手机上读到的", paragraphs } },
            }
        );
        SheetDigest = Hash(Encoding.UTF8.GetBytes(text));
        Add("read", text);
    }

    private static string Plain(JsonElement item) =>
        item.Text("answerType") switch
        {
            "yes_no_na" => "na",
            "choice" => item.GetProperty("choices")[0].GetString()!,
            "day" => "2030-12-31",
            _ => "1",
        };

    public void Signed(string role, string? personId, string? code = null, string? reason = null, string? sheet = null) =>
        Add(
            "signed",
            new
            {
                role,
                personId,
                name = "吴某",
                sheet = sheet ?? SheetDigest,
                fileId = (code ?? reason) is null ? Take("signature", Picture()) : null,
                strokes = new[] { new[] { 1, 2, 0, 9, 9, 40 } },
                reason,
                witness = reason is null ? null : "村委会张某",
                code,
            }
        );

    /// <summary>A whole visit on this phone alone: the cards photographed, read, signed by the three, closed.</summary>
    public void Finish(Action<JsonObject>? change = null)
    {
        Add("colleague", new { code = (string?)null, fileId = Take("photo", Picture()) });
        Read(change);
        foreach (var member in job.GetProperty("crew").EnumerateArray())
            Signed("officer", member.Text("personId"));
        Signed("party", null, reason: "称须请示总经理");
        Add("closed", true);
    }

    public List<byte[]> Parts(string fileId) => [.. Files[fileId].Chunk(Math.Max(PartSize, Files[fileId].Length / 3 + 1))];

    public byte[] Seal(byte[] plain, string place) => TestPhone.Seal(key, plain, $"{Id}:{place}");

    public object Sealed(int n, string? text = null) => new { n, @sealed = Seal(Encoding.UTF8.GetBytes(text ?? Notes[n - 1]), $"{n}") };

    public async Task<JsonElement> SendNotes(HttpClient? carrier = null)
    {
        var who = carrier ?? phone.Officer;
        var have = (await Put(who, Path, Cover)).GetProperty("have").GetInt32();
        return (
            await MattersScene.Post(who, $"{Path}/notes", new { notes = Enumerable.Range(have + 1, Notes.Count - have).Select(n => Sealed(n)) })
        ).GetProperty("standing");
    }

    public Task<HttpResponseMessage> SendPart(string fileId, int index, byte[]? locked = null, HttpClient? carrier = null) =>
        (carrier ?? phone.Officer).PutAsync(
            $"{Path}/files/{fileId}/parts/{index}",
            new ByteArrayContent(locked ?? Seal(Parts(fileId)[index], $"{fileId}:{index}")) { Headers = { ContentType = new("application/octet-stream") } }
        );

    public Task<JsonElement> Submit(HttpClient? carrier = null) =>
        Put(carrier ?? phone.Officer, $"{Path}/submission", new { notes = Notes.Count, last = Head });

    /// <summary>Notes and files; with <paramref name="submit"/> also the submission, whose standing it returns.</summary>
    public async Task<JsonElement> Send(bool submit = true, HttpClient? carrier = null)
    {
        var standing = await SendNotes(carrier);
        foreach (var file in Files.Keys)
        {
            for (var index = 0; index < Parts(file).Count; index++)
                (await SendPart(file, index, carrier: carrier)).StatusCode.ShouldBe(HttpStatusCode.NoContent);
            (await Put(carrier ?? phone.Officer, $"{Path}/files/{file}", null)).Text("sha256").ShouldBe(Hash(Files[file]));
        }
        return submit ? (await Submit(carrier)).GetProperty("standing") : standing;
    }

    public static async Task<JsonElement> Put(HttpClient who, string path, object? body)
    {
        var answer = await (body is null ? who.PutAsync(path, null) : who.PutAsJsonAsync(path, body));
        answer.StatusCode.ShouldBe(HttpStatusCode.OK, await answer.Content.ReadAsStringAsync());
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }
}
