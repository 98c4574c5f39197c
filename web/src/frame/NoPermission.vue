<script setup lang="ts">
import { useRoute } from 'vue-router'
import EmptyState from '@/ui/EmptyState.vue'
import { useSession } from './session'
import WhomToAsk from './WhomToAsk.vue'

const route = useRoute()
const session = useSession()
</script>

<template>
  <EmptyState kind="no-right" title="当前岗位不能使用此功能"
    :detail="`“${route.query.title ?? '该页面'}”需要其他岗位权限；当前岗位是 ${session.post?.organisation} ${session.post?.title}。`" code="no-right">
    <WhomToAsk :key="route.fullPath" :permission="String(route.query.permission ?? '')" :path="String(route.query.then ?? '/')" />
  </EmptyState>
</template>
