<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { roleWords } from '@/frame/roles'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { findPeople, personLabel, staffRoles, type Role } from './account'
import NamePicker from './NamePicker.vue'

/** Creates the account of a registered person. The person is chosen here unless passed in as a prop. */
const props = defineProps<{ person?: string }>()
const emit = defineEmits<{ opened: [slip?: Schemas['PasswordSlip']], cancel: [] }>()
const model = ref({ person: undefined as Schemas['ListPeopleRow'] | undefined, roles: [] as Role[], userName: '' })
const getPersonId = () => props.person ?? model.value.person?.id
const load = useLoad(() => get(`/api/people/${getPersonId()!}/account`), false)
watch(getPersonId, id => { if (id) void load.reload() }, { immediate: true })

const check = (now: typeof model.value) => ({ personId: getPersonId() ? undefined : ['请选择人员'], roles: now.roles.length ? undefined : ['请选择岗位'] })
const save = async () =>
  emit('opened', await call('POST', `/api/people/${getPersonId()!}/account`, { roles: model.value.roles, userName: model.value.userName }))
const linkAccount = (account: string) => perform(async () => {
  await call('POST', `/api/accounts/${account}/person`, { personId: getPersonId()! })
  emit('opened')
}, '已关联')
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :check="check" verb="开通账号" next="随后显示初始密码，仅显示一次。" @cancel="emit('cancel')">
    <FormField v-if="!person" v-slot="{ id }" field="personId" label="人员" required hint="如名录中无此人，请先到“人员名录”新增，或导入人员名单。">
      <NamePicker :id="id" v-model="model.person" :find="findPeople" :label="personLabel" />
    </FormField>
    <p v-if="load.data.value?.userName" class="caution">此人已有账号 {{ load.data.value.userName }}，无需再开通。</p>
    <p v-for="one in load.data.value?.userName ? [] : load.data.value?.namesakes" :key="one.id" class="caution">
      已有同名账号 {{ one.userName }}，尚未关联档案。<el-button size="small" @click="linkAccount(one.id)">确认为此人并关联</el-button>
    </p>
    <FormField field="roles" label="岗位" required hint="在本人所在的单位任职，可多选；三种管理员不能兼任其他岗位。">
      <el-checkbox-group v-model="model.roles" aria-label="岗位">
        <el-checkbox v-for="role in staffRoles" :key="role" :value="role">{{ roleWords[role] }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
    <FormField v-slot="{ id }" field="userName" label="登录名" hint="如不填，按姓名拼音首字母生成。">
      <el-input :id="id" v-model="model.userName" autocomplete="off" maxlength="50" :placeholder="load.data.value?.proposed" />
    </FormField>
  </FormPage>
</template>

<style scoped>
.el-checkbox-group { display: grid; grid-template-columns: repeat(auto-fill, minmax(160px, 1fr)); }
</style>
