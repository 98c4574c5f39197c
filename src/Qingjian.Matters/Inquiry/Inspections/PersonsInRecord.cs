namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Identity and telephone numbers of people in a record: shown in full to those who handle the matter, masked for other readers.</summary>
internal static class PersonsInRecord
{
    private static readonly Permission[] UnmaskedPermissions = [Permission.HandleTasks, Permission.ReviewCases, Permission.LegalReview, Permission.DecideCases];

    public static RecordContent MaskFor(this RecordContent content, Caller caller) =>
        UnmaskedPermissions.Any(caller.May)
            ? content
            : content with
            {
                SiteContactIdentity = PersonalText.MaskIdentity(content.SiteContactIdentity),
                PartyIdentity = content.PartyIdentity is { } number ? PersonalText.MaskIdentity(number) : null,
                SiteContactPhone = PersonalText.MaskPhone(content.SiteContactPhone),
                Interviews = [.. content.Interviews.Select(talk => talk with { Identity = PersonalText.MaskIdentity(talk.Identity) })],
            };
}
