<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import AccountParts from './AccountParts.vue'

/** On the party's page of its case: what it owes and by when, its application for a deferral, and its objections to a demand. */
const props = defineProps<{ id: string, version: number }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/my/cases/${props.id}/account`))
watch(() => props.version, () => void load.reload())
</script>

<template>
  <div v-if="load.data.value?.balance.imposed" class="party in-column-close gap-above">
    <AccountParts :account="load.data.value" />
    <p v-if="load.data.value.mayDefer">
      <RequestButton :path="`/api/my/cases/${id}/apply-for-deferral`" word="申请延期（分期）缴纳" verb="提交申请" secondary :extra-body="{ version }"
        next="批准前，缴纳期限不变。" @done="emit('done')" @stale="emit('done')" />
    </p>
    <p v-if="load.data.value.mayObject">
      <RequestButton :path="`/api/my/cases/${id}/object-to-demand`" word="对催告陈述申辩" verb="提交" secondary :extra-body="{ version }" :overrides="{ on: null }"
        next="办案机关复核后答复；加处罚款照常计算。" @done="emit('done')" @stale="emit('done')" />
    </p>
  </div>
</template>
