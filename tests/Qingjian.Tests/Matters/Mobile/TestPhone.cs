using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Matters.Mobile;

/// <summary>Speaks the phone's protocol as docs/develop/field-app.md tells it, without any code of the product.</summary>
internal sealed class TestPhone(HttpClient officer, ECDsa key, JsonElement enrolled, TimeProvider clock)
{
    public HttpClient Officer => officer;
    public TimeProvider Clock => clock;
    public JsonElement Enrolled => enrolled;
    public string Id => enrolled.Text("id");
    public string PersonId { get; private set; } = enrolled.Text("personId");

    public static async Task<TestPhone> Enrol(HttpClient officer, TimeProvider clock)
    {
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new(
            officer,
            key,
            await MattersScene.Post(officer, "/api/phones", new { name = "Android", publicKey = Convert.ToBase64String(key.ExportSubjectPublicKeyInfo()) }),
            clock
        );
    }

    public string Sign(string text) => Convert.ToBase64String(key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256));

    /// <summary>Wraps a secret for the server, in base64.</summary>
    public string Wrap(byte[] secret)
    {
        using var installation = RSA.Create();
        installation.ImportSubjectPublicKeyInfo(Convert.FromBase64String(enrolled.Text("sealingKey")), out _);
        return Convert.ToBase64String(installation.Encrypt(secret, RSAEncryptionPadding.OaepSHA256));
    }

    public static byte[] Seal(byte[] secret, byte[] plain, string place)
    {
        var locked = RandomNumberGenerator.GetBytes(12 + plain.Length + 16);
        using var aes = new AesGcm(secret, 16);
        aes.Encrypt(locked.AsSpan(0, 12), plain, locked.AsSpan(12, plain.Length), locked.AsSpan(12 + plain.Length), Encoding.UTF8.GetBytes(place));
        return locked;
    }

    /// <summary>Begins without a task; with <paramref name="beside"/>, as the second phone of that notebook.</summary>
    public TestNotebook Find(string? secondId = null, string? beside = null)
    {
        var id = Guid.NewGuid().ToString("N");
        var job = new
        {
            order = beside ?? id,
            orderSeal = $"found:{beside ?? id}",
            crew = new[] { PersonId, secondId }.Select(personId => new { personId }),
        };
        return new(this, JsonSerializer.SerializeToElement(job), """{"items":[]}""", beside is null, id);
    }

    /// <summary>Takes the pack and arrives, without a word to the server.</summary>
    public async Task<TestNotebook> Begin(string task, bool writes = true)
    {
        var pack = await officer.GetFromJsonAsync<JsonElement>("/api/field/pack");
        PersonId = pack.Text("personId");
        var job = pack.GetProperty("tasks").EnumerateArray().Single(each => each.Text("id") == task);
        return new(this, job, pack.GetProperty("forms").Text(job.Text("form")), writes);
    }
}
