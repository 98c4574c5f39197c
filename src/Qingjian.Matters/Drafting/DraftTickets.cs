using Microsoft.AspNetCore.DataProtection;
using Qingjian.Matters.Drafting.Checking;

namespace Qingjian.Matters.Drafting;

/// <summary>A checked draft is sent to the page as an encrypted ticket, so the page cannot drop a mark, and any process can read it back.</summary>
internal sealed class DraftTickets(MattersDb db, IDataProtectionProvider keys)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(8);
    private readonly IDataProtector protector = keys.CreateProtector("qingjian.draft.1");

    /// <param name="About">Id of the case or complaint; empty for a question of law.</param>
    internal sealed record Content(string CallId, string Purpose, string About, string PersonId, DateTimeOffset At, IReadOnlyList<Part> Parts);

    internal sealed record Part(string Text, int Sentence, bool Marked);

    public string Issue(string callId, string purpose, string about, List<AnswerPiece> pieces)
    {
        var parts = pieces.ConvertAll(each => new Part(each.Text, each.Sentence, each.Check?.Found == false));
        return protector.Protect(JsonSerializer.Serialize(new Content(callId, purpose, about, db.Caller.PersonId, db.Now, parts), StoredJson.Options));
    }

    /// <summary>Null for a ticket that was changed, is too old, or was issued to somebody else or for something else.</summary>
    public Content? Open(string ticket, string about)
    {
        try
        {
            var content = JsonSerializer.Deserialize<Content>(protector.Unprotect(ticket), StoredJson.Options)!;
            return content.About == about && db.Caller.Is(content.PersonId) && db.Now - content.At < Lifetime ? content : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
