<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormDrawer from '@/ui/FormDrawer.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import OpenAccount from './OpenAccount.vue'
import PasswordSlips from './PasswordSlips.vue'

/** Shows the security administrator a person's account on that person's page, or a button to create one. */
const props = defineProps<{ person: string }>()
const load = useLoad(() => get(`/api/people/${props.person}/account`))
const isFormOpen = ref(false)
const slips = shallowRef<Schemas['PasswordSlip'][]>([])

function onOpened(slip?: Schemas['PasswordSlip']) {
  isFormOpen.value = false
  slips.value = slip ? [slip] : []
  void load.reload()
}
</script>

<template>
  <span v-if="load.data.value?.userName">
    <RouterLink :to="{ path: '/accounts', query: { q: load.data.value.userName } }" translate="no">{{ load.data.value.userName }}</RouterLink>
    （{{ load.data.value.disabled ? '已停用' : plainText(load.data.value.posts.join('、')) || '无岗位' }}）
  </span>
  <span v-else-if="load.data.value">暂无账号，无法接收任务。<el-button type="primary" size="small" class="no-print" @click="isFormOpen = true">开通账号</el-button></span>
  <span v-else class="hint">{{ load.problem.value?.title ?? '正在查询' }}</span>
  <FormDrawer v-slot="{ close }" v-model="isFormOpen" title="开通账号"><OpenAccount :person="person" @opened="onOpened" @cancel="close" /></FormDrawer>
  <PasswordSlips v-model="slips" />
</template>
