namespace Qingjian.Registry.People.SignIn.Keys;

internal static class ApiKeyStateMachine
{
    private static readonly Transition<ApiKeyState> InUse = Transition.From(ApiKeyState.InUse);

    public static readonly StateMachine<ApiKey, ApiKeyState> Table = new StateMachine<ApiKey, ApiKeyState>("api-key", "接口密钥")
        .UserAction<LimitApiKey, LimitApiKey.Request>("limit", "调整限额", Permission.ManagePeople, InUse)
        .UserAction<RenewApiKey, RenewApiKey.Request>("renew", "续期", Permission.ManagePeople, InUse)
        .UserAction<RotateApiKey, RotateApiKey.Request>("rotate", "轮换", Permission.ManagePeople, InUse)
        .UserAction<DrawApiKey, DrawApiKey.Request, DrawApiKey.Drawn>("draw", "领取密钥", Permission.ManageSettings, InUse, (key, _) =>
            Task.FromResult(new DrawApiKey.Drawn(key.Id, key.Secret!))
        )
        .UserAction<RevokeApiKey, ReasonRequest>("revoke", "吊销", Permission.ManagePeople, InUse.To(ApiKeyState.Revoked))
        .SystemAction<StateChange<ApiKey, EmptyRequest>, EmptyRequest>("expire", "到期", InUse.To(ApiKeyState.Expired));
}
