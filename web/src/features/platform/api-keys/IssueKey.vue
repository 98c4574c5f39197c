<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { fieldsOf, type FormValues } from '@/ui/formOptions'

const session = useSession()
const rights = useLoad(() => get('/api/api-keys/rights'))
const allowsWrites = ref(false)
const offeredRights = computed(() => rights.data.value?.filter(right => allowsWrites.value || !right.writes) ?? [])
const keepOffered = ({ duties }: FormValues) =>
  ({ duties: offeredRights.value.map(right => right.duty).filter(duty => (duties as string[]).includes(duty)) })

// The limits are the fields of the action that changes them later.
const fields = [...fieldsOf('/api/api-keys') ?? [], ...fieldsOf('/api/api-keys/{}/limit') ?? []]
const half = { half: true }
const overrides = {
  name: half, contact: half, duties: { kind: 'checkboxes' }, division: { ...half, kind: 'division' }, lastDay: half, perMinute: half, perDay: half,
  networks: { kind: 'text' },
}
</script>

<template>
  <RequestButton path="/api/api-keys" word="签发密钥" title="签发接口密钥" verb="签发" next="权限和数据范围签发后无法修改。密钥由系统管理员领取后交给对方。" wide
    :own="fields" :overrides="overrides" :more="keepOffered"
    :initial="() => ({ division: session.post?.division, lastDay: today(365), perMinute: 600, perDay: 100_000 })"
    @open="allowsWrites = false">
    <template #duties="{ values }">
      <el-radio-group v-model="allowsWrites" aria-label="是否只读">
        <el-radio-button :value="false">只读</el-radio-button><el-radio-button :value="true">也可报送数据</el-radio-button>
      </el-radio-group>
      <el-checkbox-group v-model="values.duties as string[]" class="rights" aria-label="权限">
        <el-checkbox v-for="right in offeredRights" :key="right.duty" :value="right.duty">{{ right.words }}</el-checkbox>
      </el-checkbox-group>
    </template>
  </RequestButton>
</template>

<style scoped>
.rights { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); column-gap: var(--gap-4); margin-top: var(--gap-2); }
.rights .el-checkbox { margin: 0; }
</style>
