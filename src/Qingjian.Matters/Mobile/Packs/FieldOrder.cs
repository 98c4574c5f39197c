using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Mobile.Packs;

/// <summary>Who was sent where and with which questions, as the installation signs it for a pack. A notebook returns this order unchanged, whatever has
/// happened since.</summary>
/// <param name="VisitOn">Approved Beijing day.</param>
/// <param name="ChecklistSha256">Digest of the law that the checklist was made of.</param>
/// <param name="FormSha256">Digest of the checklist's text in the pack.</param>
internal sealed record FieldOrder(string TaskId, IReadOnlyList<CrewMember> Crew, DateOnly VisitOn, string? ChecklistSha256, string? FormSha256);
