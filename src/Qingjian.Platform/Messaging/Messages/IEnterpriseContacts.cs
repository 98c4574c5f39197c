namespace Qingjian.Platform.Messaging.Messages;

/// <summary>Who is told in person of everything that concerns an enterprise, without subscribing to it.</summary>
public interface IEnterpriseContacts
{
    /// <summary>Its people who gave their <see cref="WeComAccount"/>.</summary>
    Task<IReadOnlyList<EnterpriseContact>> Of(string enterpriseId, CancellationToken ct);
}

/// <param name="Name">The person and the post.</param>
/// <param name="WeCom">Account in WeCom.</param>
public sealed record EnterpriseContact(string Name, string WeCom);
