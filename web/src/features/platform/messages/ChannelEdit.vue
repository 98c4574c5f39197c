<script setup lang="ts">
import { ElMessage } from 'element-plus'
import { ref } from 'vue'
import { call } from '@/api/client'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { optionsOf } from '@/ui/tone'
import { hasTemplate, isRobot, isText, kindWords, usualUrls, type Channel, type ChannelKind } from './message'

/** Form for a message channel. Secrets are typed in and never shown again. */
const props = defineProps<{ channel?: Channel }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const existing = props.channel
const model = ref({
  kind: existing?.kind ?? ('email' as ChannelKind), name: existing?.name ?? '', enabled: existing?.enabled ?? false, token: '', signingKey: '',
  settings: { host: '', port: 25, startTls: false, userName: '', from: '', url: '', body: '', contentType: 'application/json',
    success: '', final: '', signature: '', delivered: '', template: '', parameters: '', application: '', longestVariable: 0, ...existing?.settings },
  quietFrom: existing?.quietFrom ?? '', quietTo: existing?.quietTo ?? '', quietPasses: existing?.quietPasses ?? 'orange',
})
const secretWords: Partial<Record<ChannelKind, string>> = { email: '密码', aliyunSms: 'AccessKey Secret', tencentSms: 'SecretKey', weComApp: '应用的 Secret' }
/** The URL that the gateway calls to report whether a phone received a message. */
const receiptUrl = existing?.receiptPath ? location.origin + existing.receiptPath : ''
const placeholderHint = '不超过 6 个字的有 {简称}、{序号}、{级别}、{日期}、{时刻}；较长的有 {类别}、{编号}、{时间}。{序号} 为编号末尾的数字，收件人可据此搜索。'
const quietLevelWords: Record<string, string> = { yellow: '黄色及以上', orange: '橙色及以上', red: '仅红色', none: '均不发送' }

function chooseKind(kind: ChannelKind) {
  const defaultUrls = Object.values(usualUrls) as string[]
  if (model.value.settings.url === '' || defaultUrls.includes(model.value.settings.url)) model.value.settings.url = usualUrls[kind] ?? ''
}

async function save() {
  const body = {
    ...model.value, version: existing?.version ?? 0, token: model.value.token || null, signingKey: model.value.signingKey || null,
    quietFrom: model.value.quietFrom || null, quietTo: model.value.quietTo || null,
  }
  const result = await (existing ? call('PUT', `/api/messages/channels/${existing.id}`, body) : call('POST', '/api/messages/channels', body))
  if (result.keyDropped) ElMessage({ type: 'warning', message: '已保存。因地址变更，原密钥已清除，请再次修改通道，重新填写。', duration: 0, showClose: true })
  else if (result.tooLong) ElMessage({ type: 'warning', message: `已保存。${result.tooLong}`, duration: 0, showClose: true })
  else showSuccess('已保存消息通道')
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" next="请先点击“测试”确认能收到，再启用。" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="kind" label="类别" required>
      <el-select :id="id" v-model="model.kind" :disabled="Boolean(existing)" @change="chooseKind" :options="optionsOf(kindWords)" />
    </FormField>
    <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="model.name" maxlength="50" placeholder="例如：市局值班邮箱" /></FormField>
    <template v-if="model.kind === 'email'">
      <FormField v-slot="{ id }" field="settings.host" label="邮件服务器" required>
        <el-input :id="id" v-model="model.settings.host" placeholder="smtp.example.gov.cn" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.port" label="端口" required hint="465（连接即加密）最常见；587 或 25 请按服务器的说明勾选 STARTTLS。">
        <el-input-number :id="id" v-model="model.settings.port" :min="1" :max="65535" />
      </FormField>
      <el-checkbox v-if="model.settings.port !== 465" v-model="model.settings.startTls">连接后加密（STARTTLS）</el-checkbox>
      <FormField v-slot="{ id }" field="settings.from" label="发件人" required>
        <el-input :id="id" v-model="model.settings.from" placeholder="qingjian@example.gov.cn" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.userName" label="账号" hint="服务器不要求登录时无需填写。">
        <el-input :id="id" v-model="model.settings.userName" autocomplete="off" />
      </FormField>
    </template>
    <template v-else-if="model.kind === 'weComApp'">
      <FormField v-slot="{ id }" field="settings.userName" label="企业 ID" required hint="企业微信管理后台 › 我的企业。">
        <el-input :id="id" v-model="model.settings.userName" autocomplete="off" placeholder="ww0123456789abcdef" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.application" label="AgentId" required hint="自建应用的编号。收件人须在该应用的可见范围内，本机的出口地址须在其“企业可信IP”中。">
        <el-input :id="id" v-model="model.settings.application" placeholder="1000002" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.url" label="服务地址" hint="如不填，使用企业微信的默认地址；本地部署时请填写本单位的地址。">
        <el-input :id="id" v-model="model.settings.url" />
      </FormField>
    </template>
    <template v-else-if="hasTemplate(model.kind)">
      <FormField v-slot="{ id }" field="settings.userName" :label="model.kind === 'aliyunSms' ? 'AccessKey ID' : 'SecretId'" required>
        <el-input :id="id" v-model="model.settings.userName" autocomplete="off" />
      </FormField>
      <FormField v-if="model.kind === 'tencentSms'" v-slot="{ id }" field="settings.application" label="应用编号（SdkAppId）" required>
        <el-input :id="id" v-model="model.settings.application" placeholder="1400006666" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.signature" label="短信签名" required hint="审核通过并完成实名报备的签名，无需填写【】。">
        <el-input :id="id" v-model="model.settings.signature" maxlength="20" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.template" label="模板编号" required hint="审核通过的通知模板。模板的文字由服务方保管，此处的消息模板对其不生效。">
        <el-input :id="id" v-model="model.settings.template" :placeholder="model.kind === 'aliyunSms' ? 'SMS_123456789' : '1234567'" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.parameters" label="模板参数"
        :hint="`${model.kind === 'aliyunSms' ? '每个变量写“变量名={简称}”' : '按模板中变量的顺序填写'}，用逗号分开。${placeholderHint}`">
        <el-input :id="id" v-model="model.settings.parameters" :placeholder="model.kind === 'aliyunSms' ? 'kind={简称}，number={序号}' : '{简称}，{序号}'" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.longestVariable" label="变量字数上限" hint="仅在服务方对本单位另有规定时填写。">
        <el-input-number :id="id" :model-value="model.settings.longestVariable || undefined" :min="1" :max="500" :precision="0" :controls="false"
          :placeholder="model.kind === 'aliyunSms' ? '通常 35' : '通常 6'" @update:model-value="model.settings.longestVariable = $event ?? 0" />
      </FormField>
      <FormField v-slot="{ id }" field="settings.url" label="服务地址" hint="如不填，使用服务方的默认地址。">
        <el-input :id="id" v-model="model.settings.url" />
      </FormField>
    </template>
    <template v-else>
      <FormField v-slot="{ id }" field="settings.url" label="地址" required
        :hint="isRobot(model.kind) ? '粘贴机器人的完整地址，其中的密钥将自动提取并加密保存。' : '密钥写成 {密钥}，发送时填入，不在此显示。'">
        <el-input :id="id" v-model="model.settings.url" />
      </FormField>
      <template v-if="model.kind === 'sms'">
        <FormField v-slot="{ id }" field="settings.body" label="正文模板" hint="可用 {手机}、{内容}、{密钥}、{序号}（供网关回执用的消息标识）；不填则用 GET。">
          <el-input :id="id" v-model="model.settings.body" type="textarea" :rows="3"
            :placeholder="'{&quot;phone&quot;:&quot;{手机}&quot;,&quot;text&quot;:&quot;{内容}&quot;}'" />
        </FormField>
        <FormField v-slot="{ id }" field="settings.contentType" label="正文类型"
          hint="例如 application/json、application/x-www-form-urlencoded、text/xml；网关用 GBK 的在后面加 ; charset=gbk。">
          <el-input :id="id" v-model="model.settings.contentType" />
        </FormField>
        <FormField v-slot="{ id }" field="settings.success" label="成功的标志" :required="model.enabled"
          hint="网关成功接收短信时答复中特有的文字，启用前须填写。如不清楚，可先停用并保存，再点击“测试”查看网关答复。">
          <el-input :id="id" v-model="model.settings.success" />
        </FormField>
        <FormField v-slot="{ id }" field="settings.final" label="无需重发的标志" hint="答复中含有这些文字时不再自动重发，用 | 分隔，例如 空号|黑名单。选填。">
          <el-input :id="id" v-model="model.settings.final" />
        </FormField>
        <FormField v-slot="{ id }" field="settings.signature" label="短信签名"
          hint="在运营商实名报备的签名，无需填写【】；默认为“清鉴”。">
          <el-input :id="id" v-model="model.settings.signature" maxlength="20" />
        </FormField>
        <FormField v-slot="{ id }" field="settings.delivered" label="送达的标志" hint="手机收到后网关的回执中特有的文字，例如 DELIVRD。如不填，不检查回执。">
          <el-input :id="id" v-model="model.settings.delivered" />
        </FormField>
      </template>
    </template>
    <FormField v-if="existing && isText(model.kind)" v-slot="{ id }" field="receipts" label="回执地址"
      :hint="receiptUrl ? '请填入服务方的“状态报告”设置中，网关须能从外部访问该地址。地址含有密钥，请勿公开。' : '保存后重新打开，即可获得供网关回报送达情况的地址。'">
      <el-input :id="id" :model-value="receiptUrl" readonly />
    </FormField>
    <FormField v-slot="{ id }" field="token" :label="secretWords[model.kind] ?? '密钥'"
      :hint="existing?.hasToken ? '已加密保存，留空表示不修改。如已修改地址或正文，请重新填写。' : '封存后不再显示。'">
      <el-input :id="id" v-model="model.token" type="password" autocomplete="new-password" />
    </FormField>
    <FormField v-if="isRobot(model.kind) && model.kind !== 'weCom'" v-slot="{ id }" field="signingKey" label="加签密钥"
      :hint="existing?.hasSigningKey ? '已加密保存，留空表示不修改。如已修改地址，请重新填写。' : '机器人安全设置为“加签”时填写。'">
      <el-input :id="id" v-model="model.signingKey" type="password" autocomplete="new-password" />
    </FormField>
    <div class="quiet">
      <FormField v-slot="{ id }" field="quietFrom" label="静默自">
        <el-time-select :id="id" v-model="model.quietFrom" start="00:00" step="00:30" end="23:30" placeholder="不设置" />
      </FormField>
      <FormField v-slot="{ id }" field="quietTo" label="静默至">
        <el-time-select :id="id" v-model="model.quietTo" start="00:00" step="00:30" end="23:30" placeholder="不设置" />
      </FormField>
      <FormField v-slot="{ id }" field="quietPasses" label="静默时仍发">
        <el-select :id="id" v-model="model.quietPasses"><el-option v-for="(word, key) in quietLevelWords" :key="key" :value="key" :label="word" /></el-select>
      </FormField>
    </div>
    <el-checkbox v-model="model.enabled">启用</el-checkbox>
  </FormPage>
</template>

<style scoped>
.quiet { display: grid; grid-template-columns: repeat(3, 1fr); gap: var(--gap-3); }
</style>
