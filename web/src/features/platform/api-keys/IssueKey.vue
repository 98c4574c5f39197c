<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

const emit = defineEmits<{ done: [] }>()
const session = useSession()
const rights = useLoad(() => get('/api/api-keys/rights'))
const blank = () => ({
  name: '', contact: '', duties: [] as Schemas['Permission'][], division: session.post?.division ?? '', lastDay: today(365),
  networks: '', perMinute: 600, perDay: 100_000,
})
const model = ref(blank())
const [open, allowsWrites] = [ref(false), ref(false)]
const offeredRights = computed(() => rights.data.value?.filter(right => allowsWrites.value || !right.writes) ?? [])
const chosenDuties = computed(() => offeredRights.value.map(right => right.duty).filter(duty => model.value.duties.includes(duty)))

function openDialog() {
  [model.value, allowsWrites.value, open.value] = [blank(), false, true]
}
const check = (now: typeof model.value) => ({
  name: now.name.trim() ? undefined : ['请填写对方系统'],
  contact: now.contact.trim() ? undefined : ['请填写联系人'],
  duties: chosenDuties.value.length ? undefined : ['请至少选一项'],
})
const save = () => call('POST', '/api/api-keys', { ...model.value, duties: chosenDuties.value })
</script>

<template>
  <el-button type="primary" @click="openDialog">签发密钥</el-button>
  <ActionDialog v-model="model" v-model:open="open" title="签发接口密钥" verb="签发" next="权限和数据范围签发后不能再改。密钥由系统管理员领取后交给对方。"
    wide :save="save" :check="check" @done="emit('done')">
    <div class="pairs">
      <FormField v-slot="{ id }" field="name" label="对方系统" required hint="它的操作以这个名称记入审计">
        <el-input :id="id" v-model="model.name" maxlength="50" placeholder="例如：市大数据平台" />
      </FormField>
      <FormField v-slot="{ id }" field="contact" label="联系人" required hint="到期、轮换时的联系人">
        <el-input :id="id" v-model="model.contact" maxlength="100" placeholder="例如：市数据局运维科 刘工" />
      </FormField>
    </div>
    <FormField field="duties" label="权限" required hint="检查、审核、审批和决定须由人办理，不能授给密钥。">
      <el-radio-group v-model="allowsWrites" aria-label="是否只读">
        <el-radio-button :value="false">只读</el-radio-button><el-radio-button :value="true">也可以报送数据</el-radio-button>
      </el-radio-group>
      <el-checkbox-group v-model="model.duties" class="pairs rights" aria-label="权限">
        <el-checkbox v-for="right in offeredRights" :key="right.duty" :value="right.duty">{{ right.words }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
    <div class="pairs">
      <FormField v-slot="{ id }" field="division" label="数据范围" required>
        <DivisionSelect :id="id" v-model="model.division" />
      </FormField>
      <FormField v-slot="{ id }" field="lastDay" label="有效期至" required>
        <el-date-picker :id="id" v-model="model.lastDay" value-format="YYYY-MM-DD" :clearable="false" />
      </FormField>
      <FormField v-slot="{ id }" field="perMinute" label="每分钟最多调用" required>
        <el-input-number :id="id" v-model="model.perMinute" :min="1" :precision="0" value-on-clear="min" :controls="false" />
      </FormField>
      <FormField v-slot="{ id }" field="perDay" label="每天最多调用" required>
        <el-input-number :id="id" v-model="model.perDay" :min="1" :precision="0" value-on-clear="min" :controls="false" />
      </FormField>
    </div>
    <FormField v-slot="{ id }" field="networks" label="允许的来源地址" hint="地址或网段，用逗号分开；留空则不限">
      <el-input :id="id" v-model="model.networks" placeholder="例如：10.20.0.15, 10.30.0.0/24" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-3) var(--gap-4); }
.rights { row-gap: 0; margin-top: var(--gap-2); } .rights .el-checkbox { margin: 0; }
</style>
