namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Identity and telephone numbers of people in a record: shown in full to those who handle the matter, masked for other readers.</summary>
internal static class PersonsInRecord
{
    private static readonly Permission[] Needing = [Permission.HandleTasks, Permission.ReviewCases, Permission.LegalReview, Permission.DecideCases];

    public static RecordContent For(this RecordContent content, Caller caller) =>
        Needing.Any(caller.May)
            ? content
            : content with
            {
                SiteContactIdentity = PersonalText.Identity(content.SiteContactIdentity),
                PartyIdentity = content.PartyIdentity is { } number ? PersonalText.Identity(number) : null,
                SiteContactPhone = PersonalText.Phone(content.SiteContactPhone),
                Interviews = [.. content.Interviews.Select(talk => talk with { Identity = PersonalText.Identity(talk.Identity) })],
            };
}
