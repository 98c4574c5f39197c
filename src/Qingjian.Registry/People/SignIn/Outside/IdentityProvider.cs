namespace Qingjian.Registry.People.SignIn.Outside;

internal enum IdentityProtocol
{
    [Label("OpenID Connect")]
    Oidc,

    [Label("OAuth 2.0")]
    Oauth,

    [Label("CAS 3.0")]
    Cas3,

    [Label("CAS 2.0")]
    Cas2,
}

/// <summary>How a code is exchanged for a token. RFC 6749 knows the first two.</summary>
internal enum TokenExchange
{
    [Label("POST 表单")]
    Form,

    [Label("POST 表单，密钥在 Basic 请求头")]
    Basic,

    [Label("POST JSON")]
    Json,

    [Label("POST，参数在地址中")]
    Query,

    [Label("GET，参数在地址中")]
    Get,
}

/// <summary>Where the token is sent in the request for the user's details (RFC 6750, 2).</summary>
internal enum TokenPlace
{
    [Label("GET，令牌在 Bearer 请求头")]
    Header,

    [Label("GET，令牌在地址中")]
    Query,

    [Label("POST 表单")]
    Form,
}

/// <summary>An identity service, without its secret.</summary>
/// <param name="Name">Shown on the sign-in button.</param>
/// <param name="Address">OpenID Connect: the issuer. CAS: the address below which <c>/login</c> lies. OAuth: the authorization endpoint.</param>
/// <param name="Enabled">When false, only the administrator's trial sign-in works.</param>
/// <param name="Site">Scheme and host of this installation, as they are registered with the service.</param>
/// <param name="UserAddress">OAuth. A name in braces, such as {openid}, is filled from the answer with the token.</param>
/// <param name="SubjectField">OAuth: a path such as data.userId. CAS: an attribute, or empty for the user's name there.</param>
/// <param name="NameField">The path or attribute of the display name.</param>
/// <param name="PlainHttp">CAS and OAuth: the service is in an internal network and has no TLS.</param>
internal sealed record IdentityProvider(
    IdentityProtocol Protocol,
    string Name,
    string Address,
    bool Enabled = false,
    string Site = "",
    string ClientId = "",
    string TokenAddress = "",
    string UserAddress = "",
    string Scope = "",
    string SubjectField = "",
    string NameField = "",
    TokenExchange Exchange = TokenExchange.Form,
    TokenPlace TokenPlace = TokenPlace.Header,
    string ClientIdParameter = "client_id",
    string SecretParameter = "client_secret",
    bool Pkce = true,
    bool PlainHttp = false
)
{
    internal bool IsCas => Protocol is IdentityProtocol.Cas2 or IdentityProtocol.Cas3;

    /// <summary>Subjects are bound under this key. It names the service and the field that give the subject, because the same value from another service or
    /// field means another person.</summary>
    internal string Key =>
        IsCas ? $"cas:{Address.TrimEnd('/')}#{SubjectField}"
        : Protocol == IdentityProtocol.Oauth ? $"oauth:{UserAddress.Split('?')[0]}#{SubjectField}"
        : Address.TrimEnd('/');

    /// <summary>Where the client's secret is sent.</summary>
    internal (IdentityProtocol, string) SecretReceiver => (Protocol, Protocol == IdentityProtocol.Oauth ? TokenAddress : Address);

    /// <summary>Returns a copy without surrounding blanks, and without the address suffixes that people paste from a service's guide.</summary>
    public IdentityProvider Normalise() =>
        this with
        {
            Name = UserInput.Line(Name),
            Address =
                Protocol == IdentityProtocol.Oauth
                    ? Address.Trim()
                    : TrimSuffix(Address.Trim().Split('?')[0].TrimEnd('/'), IsCas ? "/login" : "/.well-known/openid-configuration"),
            Site = IsAddress(Site.Trim()) ? new Uri(Site.Trim()).GetLeftPart(UriPartial.Authority) : "",
            ClientId = ClientId.Trim(),
            TokenAddress = TokenAddress.Trim(),
            UserAddress = UserAddress.Trim(),
            Scope = Scope.Trim(),
            SubjectField = SubjectField.Trim(),
            NameField = NameField.Trim(),
            ClientIdParameter = ClientIdParameter.Trim(),
            SecretParameter = SecretParameter.Trim(),
        };

    /// <summary>Returns the first invalid setting as a refusal; null when all are valid.</summary>
    public Refusal? Validate() =>
        this switch
        {
            _ when !Enum.IsDefined(Protocol) || !Enum.IsDefined(Exchange) || !Enum.IsDefined(TokenPlace) => RefuseField("protocol", "请选择协议。"),
            { Name.Length: 0 or > 20 } => RefuseField("name", "请填写名称，最多 20 个字。"),
            { Site.Length: 0 } => RefuseField("site", "请填写用户访问本系统所用的地址，以 https:// 或 http:// 开头。"),
            _ when CheckAddress("address", Address) is { } fault => fault,
            _ when string.Concat(ClientId, Scope, SubjectField, NameField, ClientIdParameter, SecretParameter, TokenAddress, UserAddress).Length > 2000 =>
                RefuseField("protocol", "填写的内容过长，请核对是否粘贴了多余的文字。"),
            { IsCas: false, ClientId.Length: 0 } => RefuseField("clientId", "请填写认证服务分配给本系统的应用编号。"),
            { Protocol: not IdentityProtocol.Oauth } => null,
            _ when (CheckAddress("tokenAddress", TokenAddress) ?? CheckAddress("userAddress", UserAddress)) is { } fault => fault,
            { SubjectField: "" or "code" or "status" or "msg" or "message" or "errcode" or "client_id" } => RefuseField(
                "subjectField",
                "请填写用户信息中每人不同、不会改变的字段，例如 data.userId。"
            ),
            { ClientIdParameter.Length: 0 } or { SecretParameter.Length: 0 } => RefuseField("parameters", "请填写参数名，通常是 client_id 和 client_secret。"),
            _ => null,
        };

    private Refusal? CheckAddress(string field, string address) =>
        !IsAddress(address) ? RefuseField(field, "请填写以 https:// 开头的完整地址，向认证服务的提供方索取。")
        : IdentityServiceOptions.IsSecureUrl(address) ? null
        : Protocol == IdentityProtocol.Oidc ? RefuseField(field, "该协议的地址须以 https:// 开头。")
        : PlainHttp ? null
        : RefuseField(field, "该地址不加密。请改用 https://；如对方位于内网且不支持，请勾选“允许不加密的地址”。");

    private static bool IsAddress(string text) =>
        text.Length <= 500
        && text.All(letter => letter is > ' ' and <= '~')
        && Uri.TryCreate(text, UriKind.Absolute, out var address)
        && address is { Scheme: "http" or "https", UserInfo: "" };

    private static string TrimSuffix(string text, string end) => text.EndsWith(end, StringComparison.Ordinal) ? text[..^end.Length] : text;

    private static Refusal RefuseField(string field, string message) => Refusal.OfField("identity-service", field, message);
}
