<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { roleWords } from '@/frame/roles'
import RequestButton from '@/ui/RequestButton.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'
import { emptyPost, findPeople, outsideRoles, personLabel, postFaults, postRequest, type Account, type AccountPost } from './account'
import NamePicker from './NamePicker.vue'
import PostFields from './PostFields.vue'

const props = defineProps<{ account: Account }>()
const emit = defineEmits<{ changed: [], reset: [slips: Schemas['PasswordSlip'][]] }>()
const divisions = useDivisions()
const service = useLoad(() => get('/api/session/outside'))
const isPostFormOpen = ref(false)
const post = ref(emptyPost())

// Toggles the form for a new post. It is prefilled with the unit of the last post, because that is usually the same.
function togglePostForm() {
  const last = props.account.posts.at(-1)
  post.value = { ...emptyPost(), organisation: last?.organisation ?? '', division: last?.division ?? '' }
  isPostFormOpen.value = !isPostFormOpen.value
}

const grantPost = () => call('POST', `/api/accounts/${props.account.id}/posts`, postRequest(post.value, divisions.nameOf(post.value.division) ?? ''))

const linkForm = ref({ person: undefined as Schemas['ListPeopleRow'] | undefined })
const linkPerson = () => call('POST', `/api/accounts/${props.account.id}/person`, { personId: linkForm.value.person!.id })

async function unlinkPerson() {
  const name = plainText(props.account.name)
  const recordsNote = `关联期间办理的事项、上报的线索和申报的回避仍记在 ${name} 名下，其间起草的草稿无法再修改。请提醒使用人核对，并重新申报回避。`
  if (!await confirmAction(`账号 ${props.account.userName} 不再关联 ${name} 的档案，随后可关联另一人。${recordsNote}`, '撤销关联')) return
  await perform(() => call('POST', `/api/accounts/${props.account.id}/person`, { personId: null }).then(() => emit('changed')), '已撤销关联')
}

function onPostGranted() {
  isPostFormOpen.value = false
  emit('changed')
}

async function endPost(one: AccountPost) {
  if (!await confirmAction(`结束 ${plainText(props.account.name)} 的岗位“${plainText(one.title)}”，其以此岗位登录的会话立即失效。`, '结束岗位')) return
  await perform(() => call('POST', `/api/accounts/${props.account.id}/posts/${one.id}/end`), '岗位已结束')
  emit('changed')
}

async function resetPassword() {
  if (!await confirmAction(`为 ${plainText(props.account.name)} 生成新的密码条；原密码作废，其全部会话将结束。`, '重设密码')) return
  const slips = await perform(() => call('POST', '/api/accounts/first-passwords', { accountIds: [props.account.id], forgotten: true }))
  if (slips) emit('reset', [...slips])
}
</script>

<template>
  <div class="account in-column">
    <p class="line">账号 <b>{{ account.userName }}</b>{{ account.disabled ? '已停用' : account.left ? '已离岗，岗位已自动失效' : account.locked ? '已锁定（连续失败，到时自动解锁）' : '正常' }}
      <RequestButton v-if="account.locked" :path="`/api/accounts/${account.id}/unlock`" word="解除锁定" size="small" @done="emit('changed')" />
    </p>
    <p v-if="account.personId" class="line">人员档案
      <RouterLink :to="`/people/${account.personId}`" @click="emit('changed')">{{ plainText(account.name) }}</RouterLink>
      <el-button v-if="account.joined" size="small" @click="unlinkPerson">撤销关联</el-button>
    </p>
    <FormPage v-else-if="account.loose" v-model="linkForm" name="" :save="linkPerson" :check="now => ({ personId: now.person ? undefined : ['请选择人员'] })"
      verb="关联人员" next="密码、岗位和已办事项不变。" @saved="emit('changed')" @cancel="emit('changed')">
      <FormField v-slot="{ id }" field="personId" label="账号使用人" required hint="该账号未关联人员档案，无法收到派发给本人的任务。如名录中无此人，将其加入人员名单并导入即可关联。">
        <NamePicker :id="id" v-model="linkForm.person" :find="findPeople" :label="personLabel" :first="account.name" />
      </FormField>
    </FormPage>
    <p class="line">动态码 <b>{{ account.hasFactor ? '已设置' : '未设置' }}</b>
      <RequestButton v-if="account.hasFactor" :path="`/api/accounts/${account.id}/factor/reset`" word="重置" title="重置动态码" size="small"
        next="动态码和恢复码作废，其全部会话和个人令牌结束。" @done="emit('changed')" />
    </p>
    <p v-if="service.data.value?.name" class="line">{{ service.data.value.name }} <b>{{ plainText(account.subject ?? '未绑定') }}</b>
      <RequestButton :path="`/api/accounts/${account.id}/outside`" word="更改" title="绑定统一身份" size="small" @done="emit('changed')" />
    </p>
    <p class="line">企业微信账号 <b>{{ account.weCom ?? '未填写' }}</b>
      <RequestButton :path="`/api/accounts/${account.id}/wecom`" word="填写" title="企业微信账号" size="small" :initial="() => ({ account: account.weCom ?? '' })"
        @done="emit('changed')" />
    </p>
    <h3>岗位</h3>
    <ul class="unmarked">
      <li v-for="one in account.posts" :key="one.id">
        <b>{{ plainText(one.title) }}</b>（{{ roleWords[one.role] }}）<span class="hint">
          {{ plainText(one.organisation) }} · {{ one.divisionName }} ·
          自 {{ dayText(one.since) }}<template v-if="one.until">，至 {{ dayText(one.until) }}</template>
        </span>
        <b v-if="one.unapproved" class="hint">{{ one.until && one.until < today() ? '未获得批准' : '待局领导批准，尚未生效' }}</b>
        <button v-if="!one.until || one.until >= today()" type="button" class="as-link" @click="endPost(one)">结束</button>
      </li>
    </ul>
    <div class="acts">
      <el-button @click="togglePostForm">授予岗位</el-button>
      <el-button @click="resetPassword">重设密码</el-button>
      <RequestButton :path="`/api/accounts/${account.id}/disabled`" :word="account.disabled ? '启用' : '停用'" secondary
        :title="`${account.disabled ? '启用' : '停用'}账号：${plainText(account.name)}（${account.userName}）`"
        :success="account.disabled ? '账号已启用' : '账号已停用'" :extra-body="{ disabled: !account.disabled }" @done="emit('changed')" />
    </div>
    <FormPage v-if="isPostFormOpen" v-model="post" name="" :save="grantPost" :check="now => postFaults(now)" verb="授予" @saved="onPostGranted"
      @cancel="isPostFormOpen = false">
      <PostFields v-model="post" :roles="account.personId || account.loose ? undefined : outsideRoles" />
    </FormPage>
  </div>
</template>

<style scoped>
li { padding: 6px 0; border-bottom: 1px solid var(--line); }
li .as-link { float: right; }
.line { display: flex; align-items: center; gap: var(--gap-2); }
.acts .el-button + .el-button { margin-left: var(--gap-2); }
</style>
