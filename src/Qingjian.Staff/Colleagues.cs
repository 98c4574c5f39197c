namespace Qingjian.Staff;

/// <summary>Everybody on post in the caller's city: who is offered as borrower, trainer or expert, and who is accepted as one.</summary>
internal sealed class Colleagues(IOfficers officers, CallerContext caller)
{
    internal sealed record Choice(string Id, string Name, string Unit);

    /// <summary>Mapped beside each form that asks for a colleague, with the permission of that form.</summary>
    public static async Task<Ok<List<Choice>>> ListChoices(Colleagues colleagues, CancellationToken ct) =>
        TypedResults.Ok((await colleagues.LoadColleagues(ct)).Select(each => new Choice(each.PersonId, each.Name, each.Organisation.ShortName)).ToList());

    /// <param name="field">The form field on which a refusal is shown.</param>
    public async Task<Outcome<PersonCard>> FindChosen(string? personId, string field, CancellationToken ct) =>
        (await LoadColleagues(ct)).FirstOrDefault(each => each.PersonId == personId) is { } person
            ? person
            : Refusal.OfField("colleague-unknown", field, "未找到该同事，请从本市在岗人员的名单中选择。");

    private Task<IReadOnlyList<PersonCard>> LoadColleagues(CancellationToken ct) => officers.ListColleagues(caller.Current.DivisionCode, ct);
}
