<script setup lang="ts">
import { get, getAll } from '@/api/client'
import { roleWords } from '@/frame/roles'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { isOfEnterprise, type PostDraft, type Role } from './account'
import NamePicker from './NamePicker.vue'

withDefaults(defineProps<{ prefix?: string, roles?: Role[] }>(), { prefix: '', roles: () => Object.keys(roleWords) as Role[] })
const post = defineModel<PostDraft>({ required: true })
const organisations = useLoad(() => getAll('/api/organisations'))
const thirdParties = useLoad(() => get('/api/third-parties/offers'))
const findFirms = async (q: string) => (await get('/api/enterprise-accounts', { q, size: 50 })).items

// The name of the role serves as the title until another is typed.
function prefillTitle(role: Role) {
  if (!post.value.title || Object.values(roleWords).includes(post.value.title)) post.value.title = roleWords[role]
}
</script>

<template>
  <FormField v-slot="{ id }" :field="`${prefix}role`" label="角色" required hint="系统、安全、审计管理员不能兼任其他角色；如局领导允许兼任，每个岗位经其批准后生效。">
    <el-select :id="id" v-model="post.role" placeholder="请选择" @change="prefillTitle">
      <el-option v-for="role in roles" :key="role" :value="role" :label="roleWords[role]" />
    </el-select>
  </FormField>
  <FormField v-slot="{ id }" :field="`${prefix}title`" label="岗位名称" required><el-input :id="id" v-model="post.title" placeholder="例如：执法一大队队员" /></FormField>
  <FormField v-if="isOfEnterprise(post.role)" v-slot="{ id }" :field="`${prefix}enterpriseId`" label="所属企业" required>
    <NamePicker :id="id" v-model="post.firm" :find="findFirms" :label="firm => `${firm.name}（${firm.divisionName}）`" />
  </FormField>
  <FormField v-else-if="post.role === 'thirdParty'" v-slot="{ id }" :field="`${prefix}organisation`" label="所属机构" required
    hint="该账号仅可上报问题和查看本机构上报的问题。">
    <el-select :id="id" v-model="post.organisation" filterable placeholder="选择已登记的第三方机构">
      <el-option v-for="one in thirdParties.data.value" :key="one.id" :value="one.name" :label="one.name" :disabled="one.barred" />
    </el-select>
  </FormField>
  <FormField v-else v-slot="{ id }" :field="`${prefix}organisation`" label="所在单位" required>
    <el-select :id="id" v-model="post.organisation" filterable allow-create default-first-option placeholder="选择已登记的机构；其他机关直接填写名称">
      <el-option v-for="one in organisations.data.value" :key="one.id" :value="one.name" :label="one.name" />
    </el-select>
  </FormField>
  <FormField v-if="!isOfEnterprise(post.role)" v-slot="{ id }" :field="`${prefix}division`" label="管辖范围" required
    :hint="post.role === 'guestOfficer' ? '请选择其前来检查的地区。该人员仅在受邀行动期间可查看本人的点位。' : '可查看该地区及其下级的数据。'">
    <DivisionSelect :id="id" v-model="post.division" above />
  </FormField>
  <FormField :field="`${prefix}until`" label="代理期间" hint="代理休假、出差人员时填写：期间收到该岗位的待办，到期自动结束。运维人员填写合同期。">
    <el-date-picker v-model="post.days" type="daterange" value-format="YYYY-MM-DD" start-placeholder="第一天" end-placeholder="最后一天" />
  </FormField>
</template>
