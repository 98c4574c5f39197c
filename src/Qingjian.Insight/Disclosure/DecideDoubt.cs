using Qingjian.Matters.Contract;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Insight.Disclosure;

/// <summary>决定存疑处: a person decides whether to hide words that may identify somebody. The choice applies wherever the same words are doubtful in this
/// decision.</summary>
internal sealed class DecideDoubt(IDecisions decisions) : EntityAction<Publication, DecideDoubt.Request>
{
    /// <param name="Words">The doubtful words as they stand in the text.</param>
    /// <param name="Hidden">Whether they are hidden.</param>
    /// <param name="Version">Version the page was shown.</param>
    internal sealed record Request(string Words, bool Hidden, long Version) : IRequest
    {
        /// <summary>Refuses words that are not for a person to decide.</summary>
        public Refusal? CheckWords(List<PublicField> fields) =>
            fields.Exists(field => field.Hits.Any(hit => hit.MayStay && field.GetUnmaskedText().Substring(hit.Start, hit.Length) == Words))
                ? null
                : Refusal.OfField("no-doubt", "words", $"“{Words}”不能人工决定是否隐去：证件、电话、账号、住址和案卷中的人名一律隐去。");

        /// <summary>Returns all masking choices, including this one. The history does not reveal what was hidden.</summary>
        public List<Decided> RecordDecision(IEnumerable<Decided> before, UnitOfWork work)
        {
            work.AddHistory(Hidden ? "隐去一处存疑内容" : $"照登“{Words}”");
            return [.. before.Where(each => each.Words != Words), new Decided(Words, Hidden)];
        }
    }

    public override Task<bool> IsOffered(Publication entity, UnitOfWork work) => Task.FromResult(entity.FellOn is null);

    public override Task<Refusal?> Guard(Publication entity, UnitOfWork work) => Task.FromResult(entity.CheckStillInForce());

    public override async Task<Refusal?> Execute(Publication entity, Request request, UnitOfWork work)
    {
        if (await decisions.Find(entity.CaseId, work.Cancellation) is not { } decision)
            return PublishDecision.CaseOutOfScope;
        if (request.CheckWords(entity.Fields) is { } why)
            return why;
        entity.Decided = request.RecordDecision(entity.Decided, work);
        entity.Fields = PublicText.MaskFields(entity.Fields, decision, entity.Decided);
        return null;
    }

    public static Task<EditPublication.Edited> Answer(Publication entity, UnitOfWork work) => EditPublication.Answer(entity, work);
}
